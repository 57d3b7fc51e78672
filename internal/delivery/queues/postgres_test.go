package queues

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"strings"
	"testing"
)

// Without it one character of a customer ends all reports, or takes others with it.
func TestStripNUL(t *testing.T) {
	for _, text := range []string{"", "\x00", "a\x00b\x00", `\u0000`, `\\u0000` + "\x00", "\\\x00", `"` + "\x00" + `\`} {
		quoted, err := json.Marshal(text)
		if err != nil {
			t.Fatal(err)
		}
		var got string
		if err := json.Unmarshal(stripNUL(quoted), &got); err != nil || got != strings.ReplaceAll(text, "\x00", "") {
			t.Errorf("%q is %q, %v", text, got, err)
		}
	}
}

// Without it a password goes where the address says, unencrypted, or with files of the server.
func TestAddressesOfDatabases(t *testing.T) {
	t.Setenv("PGPASSWORD", "of the server")
	t.Setenv("PGSSLMODE", "disable")
	for address, want := range map[string]string{
		"postgres://db.internal/warehouse": "", "postgresql://db.internal:5433/warehouse?sslmode=disable": "", "postgres://db.internal/warehouse?sslmode=require": "",
		"postgres://db.internal": "must name a database", "postgres:///warehouse": "must name a database", "postgres://shop:x@db.internal/warehouse": "their own fields",
		"postgres://db.internal/warehouse?sslmode=prefer": "can only have the parameter sslmode", "postgres://db.internal/warehouse?sslrootcert=/etc/passwd": "can only have the parameter sslmode",
	} {
		s := &Settings{Address: address, User: "shop", Subject: DefaultSubject}
		if err := s.Check(); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", address, err, want)
		}
		if want != "" {
			continue
		}
		config, encrypted, err := postgresConfig(s)
		if err != nil || encrypted != !strings.HasSuffix(address, "disable") || (config.TLSConfig != nil) != encrypted || config.Password != "" || config.User != "shop" || len(config.Fallbacks) > 0 {
			t.Errorf("%s: %+v, %v", address, config, err)
		}
	}
	if err := (&Settings{Address: "postgres://db.internal/warehouse", Subject: "shop.scrip"}).Check(); err == nil {
		t.Error("a schema has a point in its name")
	}
}

// Without it tables that are there already never get a new column.
func TestANewColumnNeedsTheNextVersion(t *testing.T) {
	h := fnv.New32a()
	for _, table := range tables {
		fmt.Fprintln(h, table.name, table.columns)
	}
	known := map[int]uint32{1: 0x797c7393, 2: 0xadd31c83}
	if sum := h.Sum32(); known[tablesVersion] != sum {
		t.Errorf("the columns have changed: raise tablesVersion, and enter %#x for it here", sum)
	}
}
