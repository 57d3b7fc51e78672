//go:build system

package test

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// clocks gives each node that starts from now on a clock that can be set wrong.
func (s *shift) clocks() {
	s.t.Helper()
	program, err := filepath.Abs(wrongBinary)
	if err != nil {
		s.t.Fatal(err)
	}
	s.program = s.t.TempDir()
	text := fmt.Sprintf("#!/bin/sh\n# scrip serve --data DIR\nSCRIP_TEST_CLOCK=%s/clock-$(basename -- \"$3\") exec %s \"$@\"\n", s.program, program)
	if err := os.WriteFile(filepath.Join(s.program, "scrip"), []byte(text), 0o700); err != nil {
		s.t.Fatal(err)
	}
}

// clock sets the clock of the node with this data directory wrong.
func (s *shift) clock(node, by string) {
	s.t.Helper()
	file := filepath.Join(s.program, "clock-"+node)
	if err := os.WriteFile(file+".new", []byte(by), 0o600); err != nil {
		s.t.Fatal(err)
	}
	if err := os.Rename(file+".new", file); err != nil { // a reader sees all of it
		s.t.Fatal(err)
	}
}

// once is a client that takes the first answer.
func (s *shift) once(node string) *client.Client {
	return clientOf(s.t, "http://"+s.port("127.0.0.1:810"+node[1:]), nil, client.Retry{Attempts: 1})
}

// clocksApart sets the clock of the leader wrong, by an hour. Others have to lead, and nothing may expire.
func (s *shift) clocksApart(leader, other string) {
	s.t.Helper()
	card := s.client(other)
	s.firesWhile(func() { // another node may lead before anything was refused
		s.clock(leader, "0s")
		s.run(fmt.Sprintf("scrip cluster transfer %s --data %s", leader, other))
		s.clock(leader, "1h")
		if _, err := card.RedeemCode(s.t.Context(), "KEPT", "", &wire.Order{Amount: wire.Some[int64](1)}); err != nil {
			s.t.Errorf("while the clock of the leader is wrong: %v", err)
		}
	}, "ScripClocksApart", "ScripClockJumped")
	for _, ahead := range s.measured(other, "scrip_engine_replicated_time_ahead_seconds") {
		if ahead > 60 {
			s.t.Errorf("one clock has moved the time of all by %v seconds", ahead)
		}
	}
	s.clock(leader, "0s")
}
