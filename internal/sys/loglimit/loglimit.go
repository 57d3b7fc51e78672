package loglimit

import (
	"sync"
	"time"
)

const (
	interval = time.Minute
	// keysMax bounds the tracked keys. Additional keys share one entry.
	keysMax = 64
)

// Lines is a log rate limiter. Its zero value is ready, and it is safe for concurrent use.
type Lines struct {
	mu   sync.Mutex // guards keys
	keys map[string]*line
}

type line struct {
	last       time.Time
	suppressed uint64
}

// Due reports whether to log key, and how many lines were suppressed since the last one.
func (l *Lines) Due(key string, now time.Time) (suppressed uint64, due bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.keys == nil {
		l.keys = make(map[string]*line)
	}
	k := l.keys[key]
	if k == nil {
		if len(l.keys) >= keysMax {
			key = ""
		}
		if k = l.keys[key]; k == nil {
			k = &line{last: now.Add(-interval)}
			l.keys[key] = k
		}
	}
	if passed := now.Sub(k.last); passed >= 0 && passed < interval {
		k.suppressed++
		return 0, false
	}
	suppressed, k.suppressed, k.last = k.suppressed, 0, now
	return suppressed, true
}
