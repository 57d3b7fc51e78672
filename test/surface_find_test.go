//go:build e2e

package test

import "strings"

// tellFind is support with a code in hand.
func tellFind(s *surface) {
	made := s.voucher("FIND-ME-7", nil)
	if status, answer := s.send("POST", "/v1/find", "application/json", `{"text": "find-me-7"}`); status != 200 || !strings.Contains(answer, made.ID) {
		s.Errorf("%d %s", status, answer)
	}
}
