package raftstore

import (
	"context"
	"errors"
	"testing"
	"time"
)

// unnoticed is a context whose deadline has passed while the process stood still: nobody was told yet.
type unnoticed struct{ context.Context }

func (unnoticed) Deadline() (time.Time, bool) { return time.Unix(1, 0), true }
func (unnoticed) Err() error                  { return nil }

// Without it a change happens long after its client was promised that it never will (P5).
func TestDeadlineAppliesBeforeTimerFires(t *testing.T) {
	if err := checkDeadline(unnoticed{t.Context()}); !errors.Is(err, ErrWithdrawn) || !errors.Is(err, ErrNotProposed) {
		t.Error(err)
	}
	if err := checkDeadline(t.Context()); err != nil {
		t.Error(err)
	}
}
