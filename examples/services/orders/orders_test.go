// quorate serve compose.yaml --allow-commands -- go test -count=1
package orders

import (
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"
)

func step(t *testing.T, yaml string) {
	t.Helper()
	response, err := http.Post(os.Getenv("QUORATE_CONTROL")+"/step", "application/yaml", strings.NewReader(yaml))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if body, _ := io.ReadAll(response.Body); response.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s", yaml, body)
	}
}

func heal(t *testing.T) {
	step(t, "heal: everything")
	step(t, "{ expect: { cluster: whole }, within: 1m }")
}

// Each connection in the pool may fail once, so a test may allow several attempts.
func expectOrder(t *testing.T, method, name string, attempts, want int) {
	t.Helper()
	client := http.Client{Timeout: 5 * time.Second}
	request, _ := http.NewRequest(method, "http://"+os.Getenv("QUORATE_ADDRESS_API_8080")+"/orders/"+name, nil)

	status := http.StatusServiceUnavailable
	for ; attempts > 0 && status == http.StatusServiceUnavailable; attempts-- {
		response, err := client.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		response.Body.Close()
		status = response.StatusCode
	}
	if status != want {
		t.Fatalf("%s %s: got %d, want %d", method, name, status, want)
	}
}

func TestAnswersWhileTheDatabaseIsCutOff(t *testing.T) {
	defer heal(t)
	step(t, "{ fault: partition, between: [api, db] }")
	expectOrder(t, "POST", "a", 1, 503)
}

func TestReconnectsAfterTheDatabaseWasKilled(t *testing.T) {
	defer heal(t)
	step(t, "{ fault: kill, process: each member, host: db }")
	expectOrder(t, "POST", "b", 1, 503)
	heal(t)
	expectOrder(t, "POST", "b", 5, 201)
}

func TestKeepsAnOrderThroughAPowerCut(t *testing.T) {
	defer heal(t)
	expectOrder(t, "POST", "c", 5, 201)
	step(t, "{ fault: power-off, host: db }")
	heal(t)
	expectOrder(t, "GET", "c", 5, 200)
}
