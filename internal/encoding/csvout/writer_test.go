package csvout

import (
	"strings"
	"testing"
)

func TestOnlyNamedColumnsStayVerbatim(t *testing.T) {
	var got strings.Builder
	rows := [][]string{{"Code", "=name"}, {"-A", "-A"}, {"", "-12.50"}, {"", "'x"}, {"", "@a,b", "+1"}}
	if err := NewWriter(&got, "Code").WriteAll(rows); err != nil {
		t.Fatal(err)
	}

	if want := "Code,'=name\n-A,'-A\n,-12.50\n,''x\n,\"'@a,b\",'+1\n"; got.String() != want {
		t.Errorf("file = %q, want %q", got.String(), want)
	}
}
