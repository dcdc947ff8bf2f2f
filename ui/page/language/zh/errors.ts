/** The errors that the page can show in Chinese, by code: the message and the hint. */

import type { ErrorCode } from '../../../../core/base/errors/table.ts';
import type RULES from '../../../../core/rules/catalogue.json';

/** Error codes that only the command line raises, and that therefore need no translation here. */
type CommandLineOnly =
  | `exercise/${'unknown' | 'none' | 'none-in-course' | 'no-answers' | 'name-encoding' | 'no-homework' | 'homework-is-a-site'}`
  | `shell/${'no-editor' | 'file-exists' | 'one-scenario' | 'no-step' | 'needs-terminal'}`;

type Area =
  | 'kernel'
  | 'machine'
  | 'executor'
  | 'input'
  | 'course'
  | 'yaml'
  | 'cluster'
  | 'language'
  | 'shell'
  | 'exercise';

type PageErrorCode =
  Exclude<Extract<ErrorCode, `${Area}/${string}`>, CommandLineOnly> | keyof typeof RULES;

type Texts = readonly [message: string, hint: string];

export const ERRORS: Readonly<Record<PageErrorCode, Texts>> = {
  'kernel/foreign-wake': [
    '{host} 上的 {%process} 等待的不是 `sys` 的调用（最后一次调用：{call}）',
    '只能等待 `sys` 返回的 promise，不能等待真实的定时器、文件、`import()` 或 `crypto`。',
  ],
  'kernel/assertion-failed': [
    '断言失败：{assertion}',
    '这是 Quorate 的缺陷。请附上下面的堆栈报告此问题。',
  ],
  'kernel/livelock': [
    '{host} 上的 {%process} 使虚拟时间停滞：在 {time} 发生了 {events} 个事件',
    '请在循环中加入 `sys.sleep` 或带延迟的定时器。',
  ],
  'kernel/too-many-events': [
    '{host} 在 {time} 达到了 {events} 个事件的上限（最后是 {%process}）',
    '请缩短场景，或调高集群文件中的 `limits.events`。',
  ],
  'kernel/too-long': [
    '运行达到了 {limit} 的虚拟时间上限',
    '请缩短场景，或调高集群文件中的 `limits.time` 或 `--max-time`。',
  ],
  'kernel/too-many-bytes': [
    '{host} 存储了 {bytes} 字节，超过上限 {limit}（最后是 {%process}）',
    '请找出不断占用内存或磁盘的进程，或调高集群文件中的 `limits.bytes`。',
  ],
  'machine/trapped': ['{host} 上的 {%process} 使用了模拟主机上没有的 {api}', '请用 {instead}。'],
  'machine/no-such-directory': [
    '故障 `disk` 指定的 `{directory}` 在 {host} 上不存在',
    '请改正 `dir`，或在前面的步骤中创建该目录。',
  ],
  'machine/program-threw': [
    '{host} 上的 {%process} 抛出了 {error}',
    '请修正调用栈顶部的代码。若要有意让进程以错误结束，请抛出 `ProgramError`。',
  ],
  'executor/did-not-return': [
    '{host} 上的 {%process} 未在 {seconds} s 内处理完事件 {event}',
    '请查找没有休眠的循环或过大的输入。机器较慢时，可调高 `QUORATE_WATCHDOG_SECONDS`。',
  ],
  'executor/thread-died': ['{host} 的线程已结束：{error}', '请查找不断占用内存的程序。'],
  'executor/timed-out': [
    '运行的真实时间超过了 {limit}',
    '请调高 `--timeout`（`play` 的 `timeoutMs`），或用 `--trace` 查看运行过程。',
  ],
  'executor/not-deterministic': [
    '种子为 {seed} 的两次运行轨迹不同：{first} 和 {second}',
    '请看下面第一个不同的事件。常见原因是插件在模块中保存了状态。',
  ],
  'input/no-such-file': [
    '没有文件或文件夹 `{path}`',
    '请给出场景文件、含有场景的文件夹，或 `clusters/**/*.yaml` 这样的通配符。',
  ],
  'course/no-such-lesson': [
    '课程中有 `{path}` 这一课，但没有这个文件',
    '请写场景、集群或练习相对于课程文件的路径。',
  ],
  'course/no-such-step': ['`{file}` 中没有名为 `{name}` 的步骤', '请照该文件写步骤的 `name`。'],
  'input/nothing-matched': ['在 {paths} 中没有找到场景', '场景是带有 `timeline:` 的 YAML 文件。'],
  'input/only-steps': ['`{path}` 是步骤文件，不能单独运行', '请运行含有 `use: {path}` 的场景。'],
  'input/unreadable': ['无法读取 `{path}`：{why}', '请确认它是可读的 UTF-8 文件。'],
  'yaml/syntax': ['YAML 有误：{why}', '请检查此处附近的缩进、括号和引号。'],
  'yaml/tab': ['缩进中有制表符', '请用空格缩进。YAML 不允许用制表符缩进。'],
  'yaml/special-space': [
    '这是不换行空格或其他特殊空格（U+{code}），YAML 会把它读成文本',
    '请把它换成普通空格。从网页或聊天软件复制的文本常带有这种空格。',
  ],
  'yaml/fence': [
    '这一行是 Markdown 代码块的围栏，不属于 YAML',
    '请删除这一行，以及代码块之外的文字。',
  ],
  'yaml/line-ends': [
    '此文件的行只以回车符（CR）结尾',
    '请用 Unix（LF）或 Windows（CRLF）的换行符保存文件。',
  ],
  'yaml/colon-in-text': [
    '含有 `: ` 的字符串必须加引号，否则 YAML 会把它读成键和值',
    '请给字符串加上单引号，或把它写在 `|` 下方。',
  ],
  'yaml/comparison': [
    '在 YAML 中 `>` 表示文本块的开始，不是比较',
    '请用单词表示比较：`at least 2`, `more than 3`, `at most 6s`, `less than 3`。',
  ],
  'yaml/first-character': [
    '在 YAML 中，不加引号的字符串不能以 {character} 开头',
    '请给字符串加上单引号。',
  ],
  'yaml/escape': [
    '双引号字符串中有未知的转义序列 {escape}',
    '请用单引号，其中的反斜杠没有特殊含义。',
  ],
  'yaml/braces': [
    '在 YAML 中 `{{` 表示映射中嵌套映射',
    '请给整个字符串加引号，例如 `"${{ name }}"`。`host:` 后面的名称不需要花括号。',
  ],
  'yaml/text-cut': [
    'YAML 把 ` #` 当作注释的开始，因此这个字符串只到 `{rest}`',
    '请给整个字符串加引号，或把它写在 `|` 下方。',
  ],
  'yaml/duplicate-key': ['键 `{key}` 重复，第一次出现在第 {line} 行', '请删除其中一个。'],
  'yaml/bad-key': ['键必须是字符串，不能是{got}', '请写 `key: value`。'],
  'yaml/tag': [
    '`!` 表示 YAML 标签，但不支持标签',
    '请给字符串加上引号，或删除标签。`conf` 下的单行文本是路径，所有标量都是字符串。',
  ],
  'yaml/empty': ['这个值是空的', "请填写一个值。空字符串写作 ''。"],
  'yaml/alias': [
    '{why}',
    '请先定义锚点（`&name`），再使用别名（`*name`）。锚点不能包含自己的别名。',
  ],
  'yaml/documents': [
    '文件中有第二个 YAML 文档',
    '一个文件只能有一个集群或一个场景。请把第二个文档移到单独的文件中。',
  ],
  'cluster/unknown-stage': [
    '没有阶段 `{name}`',
    '请使用内置的阶段，或在集群的 `stages:` 下定义它。',
  ],
  'cluster/cyclic-stages': ['阶段形成了循环：{chain}', '请修改其中一个的 `from`。'],
  'cluster/forming-order': [
    '阶段 `{name}` 用于组建服务，但它不在 `{other}` 之后',
    '`formed-by` 中的阶段必须在 `running` 之后依次衔接。请用 `from` 把它们连接起来。',
  ],
  'cluster/fixed-stage': [
    '阶段 `{name}` 不能有步骤，因为其他阶段都从它开始',
    '请覆盖 `configured`、`formatted` 或 `running`，或换一个名称。',
  ],
  'cluster/not-running': [
    '`uptime` 需要正在运行的集群，但此场景从阶段 `{start}` 开始',
    '请删除 `uptime`，并在时间线启动守护进程之后添加 `wait` 步骤。',
  ],
  'cluster/not-found': ['没有集群文件 `{path}`', '路径从本文件所在的文件夹算起。'],
  'cluster/is-scenario': [
    '`{path}` 是场景而不是集群：它有 `timeline:`',
    '请使用集群文件。它有 `hosts:`，没有 `timeline:`。',
  ],
  'cluster/cyclic-extends': ['这个文件继承了自己：{chain}', '请删除其中一个 `extends:`。'],
  'cluster/source-and-extends': [
    '集群只能从 `source` 或 `extends` 之一开始，不能同时使用两者',
    '请把 `source` 写在被继承的文件中。',
  ],
  'cluster/source-is-no-path': [
    '`source` 必须是一个文件或文件夹的路径',
    '对于运行中的集群，`quorate init --conf URL` 会保存一份快照。',
  ],
  'cluster/source-not-imported': [
    '无法在浏览器中导入这个来源',
    '请用 `quorate ui` 打开项目，它会先完成导入。',
  ],
  'cluster/compose-is-no-path': [
    '`compose` 必须是文件或目录的路径，或者文件的列表',
    '请写成 `compose: ../compose.yaml`。对服务的补充写在 `services` 下。',
  ],
  'cluster/compose-not-read': [
    'Compose 项目运行的是真实进程，这里无法运行',
    '请用 `quorate run --allow-commands` 运行场景。',
  ],
  'cluster/nothing-to-settle': [
    '`{id}` 不是 Compose 文件中 Quorate 未支持的键',
    '请删除它，或者写成 `SERVICE.KEY`。',
  ],
  'cluster/services-differ': [
    '程序 `{program}` 的另一个服务有不同的 `{key}`',
    '请只写一次，并让它适用于所有这些服务。',
  ],
  'cluster/host-not-in-source': [
    '来源中没有主机 `{host}`',
    '请删除这一项。要添加主机，请列出它的 `daemons`。',
  ],
  'cluster/no-runtime': [
    '`programs` 需要插件 `node`',
    '请把它加入集群的插件：`plugins: [zookeeper, node]`。',
  ],
  'cluster/no-script': ['没有脚本 `{path}`', '请指定一个文件。路径从本文件所在的文件夹算起。'],
  'cluster/not-javascript': [
    '`{path}` 不是 JavaScript 或 TypeScript，而模拟主机只能运行这两种语言',
    '请用 `command` 代替 `script`，把其他语言的程序作为真实进程运行。参见 docs/services.md。',
  ],
  'cluster/script-or-command': [
    '程序 `{name}` 需要 `script` 或 `command`，二者取其一',
    '模拟的 Node 程序用 `script`，真实进程用 `command` 或 `image`。只有真实进程可以带 `files`。',
  ],
  'cluster/http-without-port': [
    '`http` 会转发到占位符 `port` 表示的端口，但程序没有得到这个端口',
    '请在 `command`、`args`、`env` 或 `files` 中传入该占位符，并监听该端口。`http` 本身是模拟主机上的端口，例如 8080。',
  ],
  'cluster/needs-shell': [
    '镜像中的命令不经过 shell 运行，因此 `{text}` 不会被解释',
    "用单引号括起来即可原样传递；如果镜像带有 shell，也可以写成 `sh -c '…'`。",
  ],
  'cluster/no-such-source': [
    '`{key}` 指定的 `{path}` 不存在',
    '路径相对于此文件，且不能包含占位符。',
  ],
  'cluster/image-without-isolation': [
    '来自镜像的程序需要隔离网络',
    '请从 `network` 中去掉 `isolated: false`。',
  ],
  'cluster/no-such-cwd': ['`{path}` 不是目录', '`cwd` 相对于此文件，且不能包含占位符。'],
  'cluster/file-outside-dir': ['`{path}` 在临时目录之外', '请使用不含 `..` 的相对路径。'],
  'cluster/real-host-fault': [
    '故障 `{fault}` 无法影响 {host} 上的真实进程，它使用的是你的机器的磁盘和时钟',
    '对于 `disk` 故障，请从 `disk` 中去掉 `isolated: false`。`clock` 故障请在所有角色都是模拟的主机上注入。',
  ],
  'cluster/real-disk-directory': [
    '`dir` 指的是模拟的目录，所以该故障无法影响 {host} 上的真实进程',
    '请去掉 `dir`。这样故障会影响该主机的整个数据目录。',
  ],
  'cluster/unseen-call': [
    '真实进程的 `{call}` 调用不可见，所以不能触发故障',
    '请使用 `write`、`fsync`、`rename` 或 `unlink`，或者 `node/printed` 之类的事件。',
  ],
  'cluster/call-without-disk': [
    '真实进程的 `{call}` 调用只有在隔离磁盘上才可见',
    '请在集群中设置 `disk: { isolated: true }`。',
  ],
  'cluster/path-outside-disk': [
    '`{path}` 不是数据目录内的路径，而该目录之外的调用都不可见',
    '请给出文件名或路径的末尾部分，例如 `wal/*.log`。',
  ],
  'cluster/path-of-simulated-call': [
    '`path` 不能用于筛选模拟进程的 `{call}` 调用',
    '请去掉 `path`，改用 `nth` 选择调用。',
  ],
  'cluster/member-traffic': [
    '故障 `{fault}` 只会影响真实进程之间的流量，而这些流量不经过 Quorate',
    '请从 `network` 中去掉 `isolated: false`。参见 docs/services.md。',
  ],
  'cluster/service-disk-option': [
    '`{key}` 只适用于真实服务的隔离磁盘',
    '如果某个程序有 `command`，请从 `disk` 中去掉 `isolated: false`；否则请删除该键。',
  ],
  'cluster/simulated-link-option': [
    '`{key}` 对隔离网络中的真实流量不起作用',
    '请删除它；要让链路变慢，请注入故障 `delay`。如果只关心模拟的流量，请改为加上 `isolated: false`。',
  ],
  'cluster/unknown-model': ['没有模型 `{name}`', '请使用 {builtIn}，或脚本的路径。'],
  'cluster/bad-operation': [
    '操作 `{name}` 需要一个请求或一条命令，二者取其一',
    '请写 `http: GET /path`，或写不带 `body` 和 `headers` 的 `run: Client get`。',
  ],
  'cluster/no-http-port': [
    '操作 `{name}` 是请求，但程序没有指定端口',
    '请为该程序加上 `http: 8080`，或指定工作负载的 `adapter`。',
  ],
  'cluster/adapter-as-role': [
    '`{name}` 是适配器，不能作为主机的角色',
    '请在这里删除它。工作负载会在每台客户端主机上启动它。',
  ],
  'cluster/field-not-sent': [
    '操作 `{name}` 没有发送 `{field}`',
    '请把它放进路径、请求体、请求头或命令中。',
  ],
  'cluster/model-without-keys': [
    '操作 `{name}` 发送了键，但它的模型没有键',
    '请改写成固定的名字，或使用模型 `key-value`。',
  ],
  'cluster/second-workload': [
    '一个集群中只能有一个程序带 `workload`',
    '请用 `extends` 为每个服务单独写一个集群文件。',
  ],
  'cluster/undeclared': ['`{name}` 不是 {what}', '请声明它，或在这里删除它。'],
  'cluster/no-hosts': ['集群没有主机', '请加上主机：`hosts: { m1: {}, m2: {}, m3: {} }`。'],
  'cluster/too-many-hosts': [
    '加上这些主机，集群的主机数超过了上限 {limit}',
    '请减少主机。每种类型、每个机架的几台工作节点通常就能代表全部。',
  ],
  'cluster/too-many-servers': [
    '这个 ZooKeeper 集群有 {count} 台服务器，而上限是 {limit}',
    '请少列一些服务器。大多数集群有 3 台或 5 台。',
  ],
  'cluster/file-not-placed': [
    '无法在 {host} 上创建 `{path}`：{why}',
    '请改正集群中的路径。它的上级目录不能是文件。',
  ],
  'cluster/bad-address': [
    '`{text}` 不是有效的主机 IPv4 地址',
    '请使用 `192.168.0.2` 这样的地址，或删除 `ip`。',
  ],
  'cluster/bad-range': [
    '`{text}` 不是主机范围',
    '请从小到大写，如 `"w[1:20]"`。也可以写 `[01:20]`、`[a:f]`，或带步长的 `[1:19:2]`。',
  ],
  'cluster/range-addresses': [
    '这个范围有 {count} 台主机，所以 `ip` 需要同样多的地址',
    '请写一个范围，如 `ip: "10.0.0.[1:{count}]"`，或不写 `ip`。',
  ],
  'cluster/no-such-host': [
    '`{word}` 用于修改主机，但前面的条目和被继承的集群中都没有 `{host}`',
    '请检查名称。新主机使用 `roles`。',
  ],
  'cluster/rack-in-two-sites': [
    '机架 `{rack}` 同时位于站点 `{other}` 和 `{site}`',
    '请给每个机架不同的名称，如 `/{site}{rack}`。',
  ],
  'cluster/no-sites': ['`{key}` 需要主机分布在至少两个站点', '请写明主机的站点，如 `site: east`。'],
  'cluster/site-latency': [
    '站点之间的延迟小于 `latency`',
    '请把 `latency` 设为最短的延迟，即站点内部的延迟。',
  ],
  'cluster/same-address': [
    '`{host}` 和 `{other}` 的地址都是 {address}',
    '请给每台主机不同的地址，或删除这些地址。',
  ],
  'cluster/role-needed': ['还需要一个守护进程 `{role}`：{why}', '请把 `{role}` 加入 `roles`。'],
  'cluster/role-needed-here': [
    '{host} 上还需要 `{role}`：{why}',
    '请把 `{role}` 加入 {host} 的 `roles`。',
  ],
  'cluster/no-daemon': [
    '插件 `{plugin}` 在任何主机上都没有守护进程，所以它的系统没有运行',
    '请按名称选用集群（`quorate/{plugin}`），写明谁运行什么（`roles: [{role}, …]`），或提供真实的配置文件（`conf: ./etc`）。',
  ],
  'cluster/added-voter': [
    '`{host}` 运行 `{role}` 并参与投票，因为这个集群的主机都没有 `roles`',
    '如果它是客户端，请继承有名称的集群（`quorate/zookeeper`），写明谁运行什么（每台服务器写 `roles: [{role}]`），或提供真实的配置文件（`conf: ./etc`）。',
  ],
  'cluster/key-drops-daemon': [
    '按这里的 `{name}`，`{role}` 不会在 {hosts} 上运行，但 `roles` 中有它',
    '请修改或删除 `{name}`，或者从 {hosts} 的 `roles` 中去掉 `{role}`。',
  ],
  'cluster/key-adds-daemon': [
    '按这里的 `{name}`，`{role}` 会在 {hosts} 上运行，但 `roles` 中没有它',
    '请修改或删除 `{name}`，或者把 `{role}` 加入 {hosts} 的 `roles`。',
  ],
  'cluster/key-against-roles': [
    '`{key}` 与 `roles` 不符：`{role}` 在 {hosts} 上',
    '请修改角色或这个配置项。删除它以后，它的值由角色得出。',
  ],
  'cluster/role-twice': [
    '{host} 的 `{role}` 写了两次，但一台主机的配置文件只能描述一个',
    '请给每个 `{role}` 一台主机，或者在步骤中用各自的配置文件启动其余的。',
  ],
  'cluster/claim-denied': [
    '集群文件说 `{role}` 在 {host} 上运行，配置却不是这样',
    '请修改角色或配置。',
  ],
  'cluster/unknown-conf': [
    '已加载的插件都没有定义配置文件 `{name}`',
    '请加载定义它的插件。其他文件请使用绝对路径。',
  ],
  'cluster/no-conf': ['集群没有配置文件 `{name}`', '请把它加入集群：`conf: { {name}: … }`。'],
  'cluster/conf-not-found': [
    '没有用作 `{name}` 的文件 `{path}`',
    '单行文本是相对于本文件的路径。文件内容请写成文本块（`|`）。',
  ],
  'cluster/conf-shape': ['`{name}` 不能是{got}', '请写 {wanted}。'],
  'cluster/conf-value': [
    '`{name}`: {why}',
    '请改正这个值。要测试有误的文件，请用 `write` 步骤创建它。',
  ],
  'cluster/misspelt': [
    '`{name}` 很可能拼写有误；{suggestion}',
    '请改正。如果确实要这样拼写，请在集群中添加 `without: { warning: {warning}, because: … }`。',
  ],
  'cluster/conf-folder': [
    '文件夹 `{path}` 中没有已加载插件的配置文件',
    '请使用 `etc/hadoop` 这样的文件夹，或以文件名为键的映射。',
  ],
  'cluster/conf-twice': [
    '文件夹 `{folder}` 中有两个不同的 `{name}`：`{first}` 和 `{other}`',
    '请只保留一个文件，或用映射列出这些文件。',
  ],
  'cluster/unknown-product': ['已加载的插件中没有产品 `{name}`', '这个集群的产品有 {products}。'],
  'cluster/java-too-old': [
    '{product} {version} 需要 Java {minimum} 或更高版本，无法在 Java {java} 上启动',
    '请指定更新的 Java 或更旧的发行版本。如果各产品使用不同的 Java，请省略 `java`。',
  ],
  'cluster/bad-version': ['这不是 `{name}` 的版本号', '请写两个或三个数字，例如 `{example}`。'],
  'cluster/unknown-warning': ['没有警告 `{name}`', '请使用警告后面显示的代码。'],
  'cluster/bad-xml': [
    '`{name}` 不是有效的 XML：{why}',
    '请改正这个文件。要测试有误的文件，请用 `write` 步骤创建它。',
  ],
  'cluster/xml-include': [
    '`{name}` 引用了 `{path}`，但它不在同一个文件夹中',
    '请把文件放到那里，或复制其中的属性。',
  ],
  'language/unknown-key': ['{where} 中有未知的键 `{key}`', '请删除这个键。'],
  'language/two-verbs': [
    '一个步骤只能有一个动词，这一步却有 {verbs}',
    '请为每个动词单独写一个步骤。',
  ],
  'language/no-verb': ['这一步没有动词', '请加上其中之一：{verbs}。'],
  'language/misplaced': ['`{key}` 不能与 {verb} 一起使用', '它只能与 {owners} 一起使用。'],
  'language/needs': ['没有 {other} 时 `{key}` 不起作用', '请加上 {other}，或删除 `{key}`。'],
  'language/wrong-shape': ['{what} 必须是{wanted}，不能是{got}', '请写 {wanted}。'],
  'language/missing-key': ['{where} 缺少 `{key}`', '请加上 `{key}: {example}`。'],
  'language/both': ['{keys} 不能同时使用', '请只保留其中一个。'],
  'language/bad-unit': ['`{text}` {why}', '时长、大小和百分比都要带单位：`6s`, `10MB`, `1%`。'],
  'language/bad-form': ['`{text}` 不是有效的 {kind}：{why}', '请使用该软件接受的格式。'],
  'language/bad-number': ['`{text}` 不是整数{range}', '请使用整数{range}。'],
  'language/bad-choice': ['`{text}` 不是 {choices}', '请用 {choices}。'],
  'language/bad-quantity': [
    '`{text}` {why}',
    '请使用数字或比较：`3`, `at least 2`, `at most 6s`, `more than 3`, `less than 3` 或 `1..3`。',
  ],
  'language/bad-exit': [
    '`{text}` 不是有效的退出码',
    '请使用 0 到 255 的数字、数字列表、`any` 或 `nonzero`。',
  ],
  'language/bad-path': ['`{text}` 不是绝对路径', '请使用以 `/` 开头的路径。'],
  'language/bad-date': ['`{text}` 不是有效的日期', '请使用 `2025-01-01T00:00:00Z` 这种格式。'],
  'language/bad-matcher': [
    '匹配器不能是{what}',
    '请使用字符串，或带有 `contains`, `matches`, `lines` 或 `not` 的映射。',
  ],
  'language/unknown-wildcard': [
    '没有可以捕获为 `{name}` 的通配符 `<{word}>`',
    '通配符有 `<int>`, `<pid>`, `<hex>`, `<ip>`, `<time>`, `<...>` 和 `<a|b>`。',
  ],
  'language/no-capture': [
    '`as {name}` 在这里不能捕获值',
    '捕获可用于 `expect` 和 `wait`，但不能用在 `not`, `none`, `any`, `always` 或 `never` 之中。',
  ],
  'language/bad-pattern': [
    '正则表达式有误：{why}',
    '请使用加单引号的 JavaScript 正则表达式，特殊字符用 `` 转义。',
  ],
  'language/bad-placeholder': [
    '`${{` 后面的占位符有误',
    '请写 `${{ name }}` 或 `${{ name.field }}`，花括号中不能有别的内容。',
  ],
  'language/bad-field': [
    '`${{ {written} }}` 没有这个字段',
    '选择器有 `host`；命令的句柄有 `stdout`, `stderr`, `output` 和 `exit`，前面也可以加主机名或 `all`。',
  ],
  'language/no-text': [
    '`{written}` 是{got}，不能作为字符串的一部分',
    '请把它用作整个值，或使用它的某个字段。',
  ],
  'language/unknown-value': [
    '`{written}` 没有定义',
    '请在场景的 `params:` 或 `matrix:` 下定义它。',
  ],
  'language/missing-param': [
    '参数 `{name}` 没有值',
    '请用 `--param {name}=…` 设置它，或加上 `default:`。',
  ],
  'language/unknown-location': [
    '没有主机写了 `{word}: {name}`',
    '请在主机的 `roles` 旁边写 `{word}`。',
  ],
  'language/loop-over-rest': [
    '`rest` 是故障的另一侧，所以 `each` 不能遍历它的主机',
    '请写角色、机架或站点，或列出主机。',
  ],
  'language/too-many': [
    '{what} 展开后有 {count} 项，而上限是 {limit}',
    '请减少取值，或把场景拆成几个文件。',
  ],
  'language/cyclic-use': ['`use` 形成了循环：{chain}', '请删除一个 `use`。'],
  'language/no-use-here': [
    '不在文件中的步骤不能 `use` 文件 `{path}`',
    '请把步骤写在 `steps:` 下。',
  ],
  'language/no-steps-file': [
    '`{path}` 是{got}，不是步骤文件',
    '步骤文件有 `steps:`，参数写在 `params:` 下。',
  ],
  'language/bad-user': [
    '不支持用户 `{user}`：所有 shell 都以 `root` 运行',
    '请写 `user: root`，或删除 `user`。',
  ],
  'language/one-line': ['`type` 只接受一行', '请每行写一个步骤。多条 shell 命令请用 `run`。'],
  'language/unknown-holder': [
    '`{text}` 不是会话 ID、已打开的终端或进程',
    '请使用 `0x1000000ab` 这样的 ID、终端的名称，或 `leader Role` 这样的进程。',
  ],
  'language/unknown-terminal': [
    '前面没有步骤打开终端 `{name}`',
    '请用带有 `terminal: {name}` 和 `host` 的 `run` 步骤打开它。',
  ],
  'language/no-prompt': ['终端记录必须以提示符开头', '请带上提示符，例如 `{example}`。'],
  'language/terminal-hosts': [
    '终端 `{name}` 只能在一台主机上，而 {text} 可能是多台',
    '请只写一台主机。',
  ],
  'language/terminal-elsewhere': [
    '终端 `{name}` 已在 {host} 上打开',
    '请删除 `host`，或用别的名称打开终端。',
  ],
  'language/shared-terminal': [
    '两个并行分支都使用终端 `{name}`，输入的顺序无法确定',
    '请让每个分支使用单独的终端。',
  ],
  'language/bad-selector': [
    '{text} 不是有效的选择器',
    '请使用主机、主机列表、`all`、已定义的名称或 `[each] [state] Role`。',
  ],
  'language/unknown-host': ['没有名为 `{text}` 的主机、名称或角色', '请使用集群中的主机。'],
  'language/unknown-role': ['没有角色 `{role}`', '请使用 `jps` 显示的角色名，并加载定义它的插件。'],
  'language/unknown-state': ['`{role}` 没有状态 `{state}`', '请使用它已有的状态。'],
  'language/unbound-name': [
    '在这一步之前没有定义 `{name}`',
    '请在前面的步骤中用 `let` 或 `as` 定义它。',
  ],
  'language/unknown-handle': ['前面没有句柄为 `{name}` 的步骤', '请给那一步加上 `as: {name}`。'],
  'language/wrong-handle': [
    '`{name}` 是{got}的句柄，不是故障的句柄',
    '请给故障加上 `as:`，并使用那个名称。',
  ],
  'language/name-taken': ['名称 `{name}` 已用于{what}', '请换一个名称。'],
  'language/bad-name': ['`{name}` 不是有效的名称', '请使用字母、数字和 `-`，且以字母开头。'],
  'language/unknown-fault': ['没有故障 `{name}`', '请加载定义它的插件。'],
  'language/unknown-failure-mode': ['没有故障模式 `{name}`', '请加载定义它的插件。'],
  'language/unknown-expectation': ['没有检查 `{name}`', '请加载定义它的插件。'],
  'language/unknown-method': [
    '已加载的插件都没有列出方法 `{name}`',
    '自己插件的方法请写成 `rpc/NAME`，或列在插件的 `calls` 中。',
  ],
  'language/unknown-event': ['没有事件 `{name}`', '请写成 `plugin/event`，并加载定义它的插件。'],
  'language/unknown-invariant': [
    '没有不变量 `{name}`',
    '请写成 `plugin/invariant`，并加载定义它的插件。',
  ],
  'language/unknown-workload': [
    '没有负载 `{name}`',
    '请写成 `plugin/workload`，并加载定义它的插件。',
  ],
  'language/unknown-measure': [
    '没有指标 `{name}`',
    '请写成 `workload.measure` 或 `plugin.measure`。',
  ],
  'language/unknown-breaker': [
    '`{name}` 不是这个场景中的检查、故障或步骤',
    '请使用不变量、`expectation`, `always`, `never`, `fault` 或步骤的句柄。',
  ],
  'language/unknown-step': [
    '这个场景没有步骤 `{name}`',
    '请使用某个步骤的 `as:` 或 `name:` 的值。',
  ],
  'language/unknown-option': ['{owner} 没有选项 `{option}`', '请删除它。'],
  'language/bad-options': ['{owner} 的选项互相冲突：{why}', '检查的每个选项都必须起作用。'],
  'language/missing-option': ['{owner} 需要选项 `{option}`', '请加上这个选项。'],
  'shell/unknown-command': ['没有 `:{word}` 这个命令', '`:help` 列出所有命令。'],
  'shell/usage': ['`:{word}` {why}', '用法：`{usage}`。'],
  'shell/not-now': ['现在不能使用 `:{word}`：{why}', '`:help` 列出所有命令。'],
  'shell/has-power': ['{host} 不是在这个 shell 中断电的', '用 `:heal` 加故障的名称来结束它。'],
  'shell/no-power': ['{host} 已断电', '用 `:power-on {host}` 给它通电，或用 `:host` 切换主机。'],
  'exercise/not-allowed': [
    '这个练习中不能使用 `{word}`',
    '请像在真实主机上一样，用命令和编辑文件来修复集群。',
  ],
  'exercise/bad-answer': ['答案无效：{why}', '请用 `:save` 重新保存，或提交每行一条命令的列表。'],
  'shell/no-text': ['{path} 不是文本文件', '只能编辑文本文件。'],
  'shell/unfinished': [
    '输入在引号、here-document 或续行中间结束了',
    '请把它写完整，或删除行尾的反斜杠。',
  ],
  'check/held-before-fault': [
    '它在故障或命令之前就已成立，此后也一直成立，所以 `within` 什么也不能证明',
    '如果它必须一直成立，请用 `for` 代替 `within`，时间要长于集群的超时。如果它期待变化，请让故障针对它所检查的对象，或用 `since` 只统计新的内容。',
  ],
  'check/too-soon': [
    '它在故障之前就已成立，而检查时还没有谁能察觉故障',
    '请加上 `for`，时间要长于集群的超时时间。',
  ],
  'check/false-later': [
    '故障之后检查得太早。在此处等待的重放中，它在 {time} 后变为不成立：{saw}',
    '要查看原因，请{edit}。',
  ],
  'check/did-not-last': ['检查已通过，但 {time} 后不再成立：{saw}', '要查看原因，请{edit}。'],
  'check/brief-outage': [
    '检查在故障后仅 {time} 就进行了，而后面的步骤结束了中断，因此它不能说明更长的中断会怎样',
    '请在检查之前加一个 `wait`，时长等于要承受的中断。',
  ],
  'check/temporary-result': [
    '结果没有持续，{time} 后它自行发生了变化：{saw}',
    '如果它本应持续，请在这一步之前加一个同样时长的 `wait`。',
  ],
  'check/serving-incomplete': [
    '客户端只证实了其中一部分：{why}',
    '请解决这个问题。或者用命令或工作负载测试其余部分，并用 `without` 豁免这条提示。',
  ],
  'check/no-spare-for-jobs': [
    '{total} 个 NodeManager 中只有 {able} 个同时具备 MapReduce 的 jar 包、`mapreduce_shuffle` 和供 ApplicationMaster 使用的 {neededMb} MB 内存，因此 MapReduce 作业没有备用节点',
    '请检查其他节点上的 `share/hadoop/mapreduce`、`yarn.nodemanager.aux-services` 和 `yarn.nodemanager.resource.memory-mb`。',
  ],
  'check/result-changed': [
    '命令给出了预期的结果，但在 {time} 后重复执行时不再如此：{saw}',
    '要查看原因，请先 `wait` 这么久，再重复这一步。如果这一变化符合预期，请以一个期待它的步骤结束时间线。',
  ],
  'check/stale-answer': [
    '`then` 在触发之前就已成立，随后变为不成立，到 `within` 期满时仍不成立：{saw}',
    '请查明集群为何没有及时恢复。如果 `then` 只针对触发的那一刻，请缩短 `within`。',
  ],
  'check/old-work': [
    '`{measure}` 只统计到了最后一次故障之前的操作',
    '请用 `as` 给故障命名，并加上带该名字的 `since`。如果要检查之前的操作，请把检查移到故障之前。',
  ],
  'check/healed-at-once': [
    '故障 `{fault}` 还没来得及产生影响就被解除了',
    '请在 `heal` 之前加上 `wait`，时长等于需要承受的中断时间。',
  ],
  'check/only-reads': [
    '`{measure}` 只统计到了读操作，因此不能说明 `{workload}` 可以写入',
    '请改为检查 `{workload}.acknowledged-writes`。如果只要求读操作可用，请用 `without` 豁免这条提示。',
  ],
  'check/not-verified': ['无法证实它：{why}', '请解决上述原因，或用 `without` 豁免这条提示。'],
  'check/known-bug': ['{bug}', '请避开这个缺陷，或在 `software` 中选择已修复它的版本。'],
  'check/ignored-property': [
    '模拟会忽略 {properties}，因此真实集群的结果可能不同',
    '请删除测试不需要的属性。若接受这一风险，请在集群中添加 `without: { warning: check/ignored-property, because: … }`。',
  ],
  'check/not-modelled': [
    '{features}',
    '请避开这种情况。如果 `quorate compare` 表明它没有影响，请在该步骤中添加 `without: { warning: check/not-modelled, because: … }`。',
  ],
  'check/unconfirmed-release': [
    '{releases} 的模拟从未与真实软件对比过；本次运行通过，真实软件仍可能失败',
    '请用 `quorate compare` 检验该场景。若接受这一风险，请在集群中添加 `accepted-releases: [{entries}]`。',
  ],
  'check/counted-host': [
    '它统计的是主机 `{name}`；如果统计同名角色，检查不会通过',
    '要统计进程，请写 `each {name}`。',
  ],
  'check/misspelt-subject': [
    '它期望 `{name}` 不存在，但其他步骤只提到 `{meant}`',
    '请改正拼写。如果它本来就不应存在，请在 `without` 中说明。',
  ],
  'check/unknown-subject': [
    '本次运行中从未存在过{kind} `{name}`',
    '请检查拼写。如果它本来就不应存在，请在 `without` 中说明。',
  ],
  'check/nothing-to-check': ['它没有可检查的对象：{why}', '请检查拼写，或加上可能使它失败的步骤。'],
  'check/missing-dollar': ['`{written}` 没有 `$`，所以只是文本', '要取值请写 `{meant}`。'],
  'check/single-braces': [
    '`{written}` 不是占位符，场景也没有设置这个变量或属性',
    '要取值请写 `{meant}`。',
  ],
  'check/unused-matrix': [
    '没有任何地方使用 `matrix.{name}`，所以它的各个取值运行的是同一个测试',
    '请在需要该值的地方写 `{meant}`，或把它从矩阵中删除。',
  ],
  'check/unused-waiver': [
    '没有任何提示用到对 `{name}` 的豁免',
    '请删除它，以免它掩盖以后出现的提示。如果它所在的步骤引用了其他步骤也引用的文件，请改为给那些步骤也加上它。',
  ],
  'check/unused-param': [
    '没有任何地方使用参数 `{name}`，所以它的值不起作用',
    '请在需要该值的地方写 `{meant}`，或删除该参数。',
  ],
  'check/never-redundant': [
    '它永远不会成立，因为集群运行着 `{role}`，而其插件 `{plugin}` 没有声明 `redundancy`',
    '请在插件中声明 `redundancy`，或改用 `cluster: whole` 和你自己的检查。',
  ],
  'check/some-processes': [
    '它指的是所有进程同时满足，而实际只有 {processes} 满足',
    '请为每个进程各写一个检查。',
  ],
  'check/undeclared-event': [
    '它发出了未声明的事件 `{event}`{place}，所以任何检查或不变量都看不到它',
    '请在 `events` 下声明它。',
  ],
  'check/undeclared-field': [
    '它发出的 `{event}`{place} 带有字段 `{field}`，但该事件没有声明这个字段',
    '请在 `t.event` 中声明该字段，或删除它。',
  ],
  'check/random-hosts': [
    '这里的 `{selector}` 由种子选出，其他主机不受监视',
    '要监视全部主机请写 `each`，或用 `let` 绑定选出的主机。',
  ],
  'check/rest-without-fault': [
    '还没有故障指定过主机，所以 `rest` 表示所有主机',
    '请把检查放到故障之后，或写出主机名。`count` 也接受 `except: old`。',
  ],
  'check/dirty-read': [
    '客户端读到了未经确认的值，这些值后来消失了（{values}）',
    '请让读取只返回已提交的数据。如果服务允许读到之后会回滚的写入，请把 `dirty-reads` 加入工作负载的 `allow`。',
  ],
  'check/workload-failed': [
    '它在 {host} 上以退出码 {code} 结束，只完成了一部分工作',
    '请用 `--trace` 查看它的错误。如果它本该放弃，请用 `without` 豁免这条提示。',
  ],
  'check/unread-server': [
    '{server} 上的数据未经校验，因为对它的最终读取以此结束：{why}',
    '请把拒绝列在该读取的 `failed` 下（插件中则抛出 `RefusedError`），把表示没有数据的应答列在 `empty` 下。请在时间线结束前恢复分区。',
  ],
  'check/write-without-server': [
    '{time} 时有写入得到确认，而当时所有服务器都已终止或暂停',
    '客户端连接的是别的东西，或者把错误当成了成功。请检查每个操作中的地址及其 `ok`。',
  ],
  'check/dead-server-answered': [
    '发往 {server} 的请求在 {time} 成功，而当时该服务器已终止或暂停',
    '请让每个操作只访问指定给它的服务器，否则最终读取可能漏掉某个副本。如果客户端本应自动切换，请用 `without` 豁免这条提示。',
  ],
  'check/no-write-after-fault': [
    '{time} 的最后一次故障或恢复之后没有写入得到确认（尝试了 {attempts} 次），因此历史不能说明服务已恢复',
    '请给最后一步加上 `as: back`，并添加 `{ expect: { measure: {workload}.acknowledged-writes, since: back, is: at least 5 }, within: 1m }`。如果写入本不应恢复，请用 `without` 豁免这条提示。',
  ],
  'check/server-not-back': [
    '{server} 在故障前能应答读取，现在也在运行，但对它的最终读取以此结束：{why}',
    '请查看它的日志。如果它只是需要更多时间，请在时间线结束前等待它。如果它本应停止服务，请用 `without` 豁免这条提示。',
  ],
  'check/no-write-during-fault': [
    '{time} 之后没有写入得到确认（尝试了 {attempts} 次），且有故障始终未恢复，因此历史不能说明发生了故障转移',
    '如果服务应能承受该故障，请给最后一步加上 `as: back`，并添加 `{ expect: { measure: {workload}.acknowledged-writes, since: back, is: at least 5 }, within: 1m }`。否则请恢复该故障，或用 `without` 豁免这条提示。',
  ],
  'check/unexplained-refusal': [
    '{server} 正在运行，但可能尚未恢复，因为对它的最终读取以此结束：{why}',
    '请查看它的日志。要区分损坏的服务器和一向拒绝读取的从节点，请让客户端在第一次故障前读取每台服务器，并恢复所有故障。',
  ],
  'check/shared-memory': [
    '所有主机和进程共用 `{name}`，所以一个进程能读到另一个进程只存在内存里的内容',
    '请把状态放在 `main` 里或 `sys.disk` 上。在测试中，请让集群写出插件的文件，不要传入插件对象。',
  ],
  'check/unknown-option': [
    'ZooKeeper 客户端的 `{call}` 没有选项 `{option}`，已将其忽略',
    '请删除它，或改用以下选项之一：{known}。',
  ],
  'check/misplaced-option': [
    'ZooKeeper 客户端的 `{call}` 忽略了 `{option}`，它应写在 `options` 之下',
    '请把它移到该操作的 `options` 键中。',
  ],
  'check/one-seed': [
    '这些限制需要多个种子，所以没有被检查',
    '请用 `quorate run --seeds 1..20` 运行。',
  ],
  'check/no-checks': [
    '没有任何检查验证这些步骤的结果',
    '请在故障之后加上 `expect`，或加上 `eventually`。',
  ],
  'check/hidden-failure': [
    '`fails` 还掩盖了 `{check}` 的失败',
    '请给已知会失败的检查加上 `name`，并把该名称写入 `fails.by`。',
  ],
  'check/goal-already-met': [
    '这个目标在修复之前就已达成，空答案也能得分',
    '如果它必须一直成立，请用 `for` 代替 `within`，时间要长于集群的超时。如果它期待变化，请让故障针对它所检查的对象，或用 `since` 只统计新的内容。',
  ],
  'check/held-only-at-first': [
    '它只在 `since` 打开时间窗口时成立，本步骤开始后不再成立',
    '请让 `since` 指向一个使该检查不成立的步骤，或去掉 `since`。',
  ],
  'check/serving-unconfirmed': [
    '没有客户端全程证实它：{why}',
    '请添加一条执行写入的命令或一个工作负载，并用 `without` 豁免该检查。',
  ],
  'check/member-traffic': [
    '它不影响真实进程之间的流量，所以 {host} 上的进程仍然能连上其他进程',
    '请从 `network` 中去掉 `isolated: false`。如果只关心 ZooKeeper，请写明：`between: [{host}, each QuorumPeerMain]`。',
  ],
  'check/member-exited': [
    '{host} 上的 {role} 以状态 {status} 退出，但没有任何步骤停止过它',
    '请用 `--keep-logs` 查看它的输出。检查所期望的退出（如 `is: gone`）不会使严格运行失败。',
  ],
  'check/member-restarted': [
    '{host} 上的 {role} 的重启策略已生效{times}，最近一次是在退出状态 {status} 之后',
    '要限制重启次数，请检查指标 `node.restarts`。',
  ],
  'check/recovery-unproved': [
    '没有证据表明 {host} 上的 {role} 已经恢复：它没有健康检查，也没有打开任何声明的端口',
    '请在 Compose 文件中给它加上 `healthcheck` 或 `expose`，或在集群文件中加上 `states`。',
  ],
  'check/compose-key': [
    '`{service}` 的 `{key}` 没有生效',
    '如果它与这个测试无关，请把 `{id}` 加入集群文件的 `settled`。',
  ],
  'check/real-disk': ['{host} 上的真实进程{outcome}', '{fix}'],
  'check/data-outside-disk': [
    '{host} 上的一个真实进程在它的数据目录之外写入了 {file}，断电不会使那里丢失任何内容',
    '如果该文件保存着服务的数据，请把它移到数据目录中。',
  ],
  'check/unreported-program': [
    '真实主机只为守护进程和工作负载报告 `{event}`，所以这项检查没有看到其他程序',
    '请在 `program` 中指定一个守护进程。要检查命令，请使用其 `run` 步骤的 `exit`。',
  ],
  'check/lossless-power-cut': [
    '这次断电不会丢失未同步的数据，因为真实主机没有隔离磁盘',
    '请从集群的 `disk` 中删除 `isolated: false`。如果检查不依赖这种丢失，请给该故障加上 `synced: true`。',
  ],
  'check/unsupported-disk-call': [
    '{host} 上的一个进程调用了隔离磁盘不支持的 {call}，所以本次运行的失败未必是服务的问题',
    '请配置服务不使用该调用，或设置 `disk: { isolated: false }`。',
  ],
  'check/delay-dropped-packets': [
    '`delay` 丢弃了 {count} 个数据包，因为它们到达得太快，来不及排队',
    '请减少一次发送的数据量，或用 `ports` 缩小延迟的范围。如果 `net.core.rmem_max` 小于 8388608，请用 `sysctl` 调高。',
  ],
  'check/machine-too-slow': [
    '这台机器停顿了至少 {lag}，这可能改变了判定结果',
    '请重新运行。`--retry-stalled N` 最多会自动重试 N 次。',
  ],
  'check/deposed-leader': [
    '它把 {hosts} 上的 {role} 也算在内，而该进程已暂停或联系不上法定多数',
    '请用 `except: old` 只统计其他主机，或用 `{ cluster: led }` 检查能正常工作的领导者。',
  ],
  'check/some-hosts': [
    '它的含义是所有主机同时成立，而它只在 {hosts} 上成立',
    '如果一台主机成立就算数，请写 `any-host: {selector}`。',
  ],
  'check/unknown': [
    '有 {time} 无法判断它是否成立',
    '如果这段空白很重要，请检查故障期间能观测到的内容（例如事件）。否则请在集群恢复之后再结束监视，或用 `without` 说明理由。',
  ],
  'check/never-triggered': [
    '`when` 从未成立，所以 `then` 没有被检查',
    '请加上使 `when` 成立的故障，或改正 `when`。',
  ],
  'check/fault-never-fired': [
    '`heal` 在故障 `{fault}` 触发之前就结束了它：它等待的（{trigger}）还没有出现',
    '请改正它的触发条件，或在 `heal` 之前等它触发。如果它不必触发，请加上 `if possible: true`。',
  ],
  'check/finding-diverged': [
    '已保存的发现中的这一步没有生效，所以本次运行没有重现暴露该缺陷的故障',
    '如果你的修复去掉了这一步所需的调用或状态，这是正常的。否则请更新这一步，或重新探索。',
  ],
  'check/cannot-match': ['`{field}: {value}` 永远不会匹配', '请使用该字段可能取到的值。'],
  'check/matches-everything': ['这个匹配器接受任何值', '请写出期望的内容，或删除这项检查。'],
  'check/job-failed': [
    '{application} 的状态是 `FINISHED`，但最终结果是 `{status}`',
    '请写 `status: SUCCEEDED` 或 `status: FAILED`。`is` 只检查状态。',
  ],
  'check/dead-client': [
    '`{workload}` 已被终止，因此 `{measure}` 不能说明此后的情况',
    '请在不受故障影响的主机上运行负载，或在客户端终止之前检查该指标。',
  ],
  'check/unknown-operations': [
    '`failed` 不包括没有响应的操作，而 `{workload}` 有 {count} 个',
    '请检查 `{workload}.errors`，它把两者都计算在内。',
  ],
  'check/harm-refused': [
    '`{command}` 的这种用法没有建模，它要求的改动不会发生',
    '请改用 {instead}。',
  ],
  'check/skipped-member': [
    '`{selector}` 跳过了 {hosts}，那里没有正在运行的 {role}',
    '要包含已退出的成员，请写 `{members}`；要跳过它们，请写 `{running}`。',
  ],
  'check/script-incomplete': [
    '它的脚本需要 `{name}`，而模拟主机上没有，因此真实脚本的结果可能不同',
    '请在主机上用 shell 脚本或插件命令提供它。如果结果无关紧要，可用 `without` 豁免这条提示。',
  ],
  'check/host-list-misread': [
    '{path} 的读取结果可能与本意不同：{mistake}',
    '请修正该列表：Hadoop 不会为此报错。如果是有意为之，可用 `without` 豁免这条提示。',
  ],
  'check/harm-pending': [
    '运行在该作业生效之前就结束了：{harm}',
    '请在前台运行该命令，或在最后一项检查之前等待它生效。如果不再需要该作业，请将其杀死。',
  ],
  'check/job-running': [
    '运行结束时它仍在 {host} 上运行，因此没有检查能看到它之后的行为',
    '请等待它结束，或将其杀死。严格模式会测试它是否会造成破坏。',
  ],
  'check/differs-on-debian': [
    'Debian 12 自带的 jq 1.6 不接受 `{name}`',
    '除非你的主机上有更新的 jq，否则请不要使用它。',
  ],
  'check/job-not-scheduled': [
    '模拟主机上没有 `{name}`，因此它的作业不会运行',
    '请改用后台作业，例如 `(sleep 60; reboot) &`，或使用带 `at` 的步骤。',
  ],
  'check/overwritten-variable': [
    '一个并行分支在 {host} 上设置了 shell 变量 `{name}`，却在另一个分支覆盖它之后才读取',
    '各分支共用同一个 shell。私有的值请用捕获保存，或只在一条命令内使用。共享的标志请在分支开始之前初始化。',
  ],
  'check/shutdown-never-began': [
    '运行在 {host} 关机之前就结束了',
    '请把时间写成 `now`，或等到该主机关机之后再检查。',
  ],
  'check/cached-address': [
    '它仅靠 JVM 的 DNS 缓存才解析出 {name}，因此结果可能取决于集群已运行的时长',
    '请在名称失效后等待 30 秒，让缓存项过期。',
  ],
  'check/nothing-torn': [
    '`torn` 没有撕裂任何写入，因为{why}',
    '请在断电期间运行会写入的负载，或去掉 `torn`。只有向非空文件追加、且大小不是 512 的约数的写入才会被撕裂。',
  ],
  'check/loss-excused': ['它接受了场景自己要求的丢失：{why}', '请检查所需的数据是否还在。'],
  'check/no-operations': [
    '`{measure}` 为 0，只是因为 `{workload}` 没有可计入的操作',
    '请给负载留出运行时间，并加上 `{ measure: {workload}.acknowledged, is: at least 1 }`。',
  ],
};
