package queues

import (
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http/httptest"
	"os"
	"strings"
	"syscall"
	"testing"
)

// SK3: without it whoever manages a project makes the server talk to its neighbours.
func TestForbiddenAddressIsRejected(t *testing.T) {
	refused := errors.New("no such address")
	for _, k := range kinds {
		asked := ""
		dial := func(encrypted bool) *net.Dialer {
			return &net.Dialer{Control: func(_, address string, _ syscall.RawConn) error {
				asked = address
				if encrypted {
					t.Errorf("%s:// is without TLS", k.plain.name)
				}
				return refused
			}}
		}
		s := &Settings{Address: k.plain.name + "://127.0.0.1", Subject: DefaultSubject}
		if _, err := Open(t.Context(), s, dial); err == nil || asked != "127.0.0.1:"+k.plain.port {
			t.Errorf("%s: %v, asked for %q", k.name, err, asked)
		}
	}
}

// Without it whoever is between Scrip and the queue reads the events and the password.
func TestTheCertificateOfAQueueIsChecked(t *testing.T) {
	s := httptest.NewUnstartedServer(nil)
	s.Config.ErrorLog = log.New(io.Discard, "", 0)
	s.StartTLS()
	defer s.Close()
	for _, k := range kinds[1:] { // NATS speaks before TLS begins, and its library is asked for it by the address
		var unknown x509.UnknownAuthorityError
		if _, err := Open(t.Context(), &Settings{Address: k.secure.name + "://" + s.Listener.Addr().String(), Subject: DefaultSubject}, anywhere); !errors.As(err, &unknown) {
			t.Errorf("%s: %v", k.name, err)
		}
	}
}

func TestSettings(t *testing.T) {
	for _, address := range []string{"", "queue", "http://queue:1", "nats://", "nats://ann:pass@queue", "amqp://queue?heartbeat=0", "kafka://one,", "kafka://one,ann:pass@two"} {
		if (&Settings{Address: address}).Check() == nil {
			t.Errorf("%q passes", address)
		}
	}
	for _, address := range []string{"nats://queue", "tls://queue.example:4222", "amqps://queue.example/shop", "kafka://one,two:9093", "kafkas://[::1]:9093,[::1]"} {
		if err := (&Settings{Address: address}).Check(); err != nil {
			t.Errorf("%q: %v", address, err)
		}
	}
	for subject, ok := range map[string]bool{"scrip": true, "shop.scrip-1": true, "": false, "a..b": false, "a.": false, ">": false, "a b": false, "a.*": false} {
		if (CheckSubject(subject) == nil) != ok {
			t.Errorf("%q: %v", subject, CheckSubject(subject))
		}
	}
}

// Without it there is a system that only its code knows, or the console proposes one that there is not.
func TestEverySystemIsInTheManualAndTheConsole(t *testing.T) {
	for file, row := range map[string]string{
		"../../../docs/guides/webhooks.md": "| %s | `%s://`, `%s://` | %s |",
		"../../../web/src/text/sinks.ts":   "{ name: '%s', schemes: ['%s://', '%s://']%.0s",
	} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, k := range kinds {
			if want := fmt.Sprintf(row, k.name, k.plain.name, k.secure.name, k.subject); !strings.Contains(string(text), want) {
				t.Errorf("%s lacks %s", file, want)
			}
		}
	}
}
