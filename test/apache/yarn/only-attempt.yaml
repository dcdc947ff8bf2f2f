# After AttemptFailedTransition of RMAppImpl.
name: an application that allows one attempt gets no second one, even if it is not to blame
cluster:
  extends: ./cluster.yaml
  conf:
    yarn-site.xml:
      yarn.resourcemanager.am.max-attempts: 1
timeline:
  - { use: ./submit.yaml }
  - { fault: pause, process: MRAppMaster }
  - fault: restart
    process: NodeManager
    without: { warning: check/not-modelled, because: the application fails whoever is to blame }
  - { expect: { application: Sleep job, is: FAILED }, within: 2m }
  - { use: ./attempts.yaml, with: { are: 1 FAILED } }
