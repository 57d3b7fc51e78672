package queues

import (
	"testing"
	"time"
)

func TestEveryPostgresHostIsVerified(t *testing.T) {
	config, _, err := postgresConfig(&Settings{Address: "postgres://one,two,,three/warehouse", Subject: DefaultSubject})
	must(t, err)

	if len(config.Fallbacks) != 2 {
		t.Fatalf("fallbacks = %d, want 2", len(config.Fallbacks))
	}

	for i, host := range []string{"two", "three"} {
		if tls := config.Fallbacks[i].TLSConfig; tls == nil || tls.ServerName != host || tls.InsecureSkipVerify {
			t.Errorf("the certificate of %s is not verified", host)
		}
	}

	if want := 5 * time.Second; config.ConnectTimeout != want {
		t.Errorf("timeout per host = %v, want %v", config.ConnectTimeout, want)
	}
}
