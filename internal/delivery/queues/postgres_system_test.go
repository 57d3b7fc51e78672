//go:build system

package queues

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/postgrestest"
)

func TestSystemPostgresBadValues(t *testing.T) {
	s := postgrestest.Start(t)
	s.SQL("postgres", "CREATE DATABASE latin ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0")
	open := func(t *testing.T, database, schema string) Tables {
		to := &Settings{Address: "postgres://" + s.Addr + "/" + database + "?sslmode=disable", User: "shop", Secret: "secret", Subject: schema}
		tables, err := Opener{Dial: anywhere}.OpenTables(t.Context(), to, "sink_1")
		must(t, err)
		t.Cleanup(tables.Close)
		return tables
	}
	const trigger = `CREATE FUNCTION reject() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE EXCEPTION ''house_rule''; END';
		CREATE TRIGGER reject BEFORE INSERT ON codes FOR EACH ROW WHEN (NEW.id = 'a') EXECUTE FUNCTION reject()`
	const both, second = "a|6000|\nb|6000|4\n", "b|6000|4\n"
	for _, tc := range []struct {
		schema, database, setup string
		row                     Code
		reason, want            string
	}{
		{"year_10000", "warehouse", "", Code{EndsAt: time.Date(10000, 1, 1, 5, 0, 0, 0, time.UTC)}, "ends_at", both},
		{"year_0", "warehouse", "", Code{StartsAt: time.Date(0, 1, 1, 0, 0, 0, 0, time.UTC)}, "starts_at", both},
		{"tiny_number", "warehouse", "", Code{Metadata: json.RawMessage(`{"x":1e-20000}`)}, "metadata", both},
		{"surrogate", "warehouse", "", Code{Metadata: json.RawMessage(`{"x":"\ud800"}`)}, "metadata", both},
		{"emoji", "latin", "", Code{Metadata: json.RawMessage(`{"x":"🎁"}`)}, "metadata", both},
		{"own_check", "warehouse", "ALTER TABLE codes ADD CONSTRAINT house_rule CHECK (id <> 'a')", Code{}, "house_rule", second},
		{"deferred", "warehouse", "CREATE TABLE known AS SELECT 'b' AS id; ALTER TABLE known ADD PRIMARY KEY (id); " +
			"ALTER TABLE codes ADD CONSTRAINT house_rule FOREIGN KEY (id) REFERENCES known INITIALLY DEFERRED", Code{}, "house_rule", second},
		{"own_trigger", "warehouse", trigger, Code{}, "house_rule", second},
	} {
		t.Run(tc.schema, func(t *testing.T) {
			tables := open(t, tc.database, tc.schema)
			sql := func(text string) string {
				return s.SQL(tc.database, fmt.Sprintf("SET search_path = %s; %s", tc.schema, text))
			}
			sql(tc.setup)
			balance := int64(6000)
			tc.row.ID, tc.row.Balance = "a", &balance
			good := Code{ID: "b", Balance: &balance, Metadata: json.RawMessage(`{"x":"Jörg"}`)}
			refused, err := tables.Put(t.Context(), &Batch{Place: "1", Codes: []Code{tc.row, good}})
			must(t, err)
			if len(refused) != 1 || refused[0].ID != "a" || !strings.Contains(refused[0].Reason, tc.reason) {
				t.Errorf("refused: %+v", refused)
			}
			if got := sql("SELECT id, balance, length(metadata->>'x') FROM codes ORDER BY id"); got != tc.want {
				t.Errorf("rows %q, want %q", got, tc.want)
			}
		})
	}
	t.Run("no named statements for PgBouncer", func(t *testing.T) {
		tables := open(t, "warehouse", "pooled")
		_, err := tables.Put(t.Context(), &Batch{Place: "1", Codes: []Code{{ID: "a"}}, Ended: []string{"a"}, Erased: []string{"a"}})
		must(t, err)
		var named int
		must(t, tables.(*postgres).conn.QueryRow(t.Context(), "SELECT count(*) FROM pg_prepared_statements").Scan(&named))
		if named != 0 {
			t.Errorf("%d named statements", named)
		}
	})
}
