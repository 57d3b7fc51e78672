package shopsim

import (
	"net/http"
	"strings"
	"testing"
)

func mustParse(t *testing.T, body string) Response {
	t.Helper()

	r, err := ParseResponse(http.StatusOK, []byte(body))
	if err != nil {
		t.Fatal(err)
	}

	return r
}

func TestCompare(t *testing.T) {
	t.Parallel()

	tests := []struct{ name, got, want, difference string }{
		{"IDs", `{"id":"r_1","amount":5}`, `{"id":"r_2","amount":5}`, ""},
		{"replay", `{"replayed":true}`, `{}`, ""},
		{"nested amount", `{"items":[{"amount":5}]}`, `{"items":[{"amount":6}]}`, "items.0.amount = 5, want 6"},
		{"missing amount", `{}`, `{"amount":6}`, "amount = absent, want 6"},
		{"extra amount", `{"amount":6}`, `{}`, "amount = 6, want absent"},
		{"flag", `{"valid":true}`, `{"valid":false}`, "valid = true, want false"},
		{"error key", `{"error":{"key":"a"}}`, `{"error":{"key":"b"}}`, "error.key = a, want b"},
		{"batch status", `{"results":[{"status":400}]}`, `{"results":[{"status":200}]}`, "status = 400, want 200"},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			got := ""
			if err := mustParse(t, test.got).Compare(mustParse(t, test.want)); err != nil {
				got = err.Error()
			}

			if (got == "") != (test.difference == "") || !strings.Contains(got, test.difference) {
				t.Errorf("difference = %q, want %q", got, test.difference)
			}
		})
	}
}
