//go:build system

package queues

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/postgrestest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func openWarehouse(t *testing.T, hosts string) Tables {
	t.Helper()

	to := &Settings{Address: "postgres://" + hosts + "/warehouse?sslmode=disable", User: "shop", Secret: "secret", Subject: "scrip"}

	tables, err := Opener{Dial: anywhere}.OpenTables(t.Context(), to, "sink_1")
	must(t, err)
	t.Cleanup(tables.Close)

	return tables
}

func TestSystemPostgresUsesTheWritableHost(t *testing.T) {
	t.Parallel()

	standby, primary := postgrestest.Start(t), postgrestest.Start(t)
	standby.SQL("postgres", "ALTER DATABASE warehouse SET default_transaction_read_only = on")

	openWarehouse(t, suite.FreeAddress(t)+","+standby.Addr+","+primary.Addr)

	if got := primary.SQL("warehouse", "SELECT sink FROM scrip.progress"); got != "sink_1\n" {
		t.Errorf("sink on the primary = %q, want sink_1", got)
	}
}

func TestSystemPostgresTransactionsTimeOut(t *testing.T) {
	t.Parallel()

	// The trigger records the timeouts of every transaction that locks the position.
	s := postgrestest.Start(t)
	s.SQL("warehouse", `CREATE SCHEMA scrip;
		CREATE TABLE scrip.progress (sink text PRIMARY KEY, version integer, place text, up_to timestamptz);
		CREATE TABLE seen (operation text, idle text, lock text, keepalive text);
		CREATE FUNCTION observe() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
			INSERT INTO seen VALUES (TG_OP, current_setting('idle_in_transaction_session_timeout'),
				current_setting('lock_timeout'), current_setting('tcp_keepalives_idle'));
			RETURN NULL;
		END $$;
		CREATE TRIGGER observe AFTER INSERT OR UPDATE ON scrip.progress FOR EACH ROW EXECUTE FUNCTION observe()`)

	tables := openWarehouse(t, s.Addr)
	_, err := tables.Put(t.Context(), &Batch{Place: "1"})
	must(t, err)

	const want = "INSERT|10s|15s|10\nUPDATE|10s|15s|10\n"
	if got := s.SQL("warehouse", "SELECT * FROM seen ORDER BY operation"); got != want {
		t.Errorf("timeouts of the migration and the batch = %q, want %q", got, want)
	}

	// PgBouncer would pass a session's settings on to other clients.
	var remaining string
	must(t, tables.(*postgres).conn.QueryRow(t.Context(), "SHOW lock_timeout").Scan(&remaining))

	if remaining != "0" {
		t.Errorf("lock_timeout of the session = %s, want 0", remaining)
	}
}
