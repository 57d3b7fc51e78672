package access

import (
	"time"

	"github.com/scrip-engine/scrip/engine/internal/domain"
)

// Behind an unknown proxy, all visitors have one address, so a block would lock out every shopper.
// Their wrong guesses are answered ever later instead, while valid codes are not delayed. Each node
// counts its own.

const (
	// slowdownStep is added for each wrong guess beyond a single visitor's allowance.
	slowdownStep = 100 * time.Millisecond
	slowdownMax  = 2 * time.Second
	// delayedGuessesMax bounds the guesses per slowdownMax. That limits the connections that wait,
	// and a client that guesses in parallel or does not wait. It is far above any rate of typos.
	delayedGuessesMax = 1024
	// recentGuesses is the size of the table that recognizes repeats.
	recentGuesses = 1024
)

// slowdown counts the wrong guesses of a key's unidentified clients within one guessWindow.
type slowdown struct {
	count  int
	recent [recentGuesses]uint64 // hashes; a collision evicts

	delayed      int // guesses in the period that ends at delayedUntil
	delayedUntil int64
}

// record counts a wrong guess and returns the delay of its response. A repeat reveals nothing, and
// is not delayed: many shoppers may try the same expired code.
func (s *slowdown) record(code uint64, now int64) time.Duration {
	slot := &s.recent[code%recentGuesses]
	if *slot == code {
		return 0
	}
	*slot = code

	s.count++
	if s.count <= domain.WrongGuessesMax {
		return 0
	}

	if now >= s.delayedUntil {
		s.delayed, s.delayedUntil = 0, now+slowdownMax.Milliseconds()
	}
	s.delayed++

	return min(time.Duration(s.count-domain.WrongGuessesMax)*slowdownStep, slowdownMax)
}

// fullFor returns the milliseconds until another guess may be tried, or at most 0 if it may now.
func (s *slowdown) fullFor(now int64) int64 {
	if s.delayed < delayedGuessesMax {
		return 0
	}

	return s.delayedUntil - now
}
