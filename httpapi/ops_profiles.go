package httpapi

import (
	"runtime"
	"sync"

	"github.com/valyala/fasthttp"
	"github.com/valyala/fasthttp/pprofhandler"
)

const (
	// mutexFraction samples one in that many contended locks.
	mutexFraction = 10
	// blockNanos samples one event for that much time spent blocked.
	blockNanos = 100_000
)

// contentionSamplers has the profiles that cost too much to be sampled all the time. Their rates belong
// to the process.
var contentionSamplers = map[string]*sampler{
	"/debug/pprof/mutex": {rate: mutexFraction, setRate: func(rate int) { runtime.SetMutexProfileFraction(rate) }},
	"/debug/pprof/block": {rate: blockNanos, setRate: runtime.SetBlockProfileRate},
}

// sampler enables a profile while any request waits for it.
type sampler struct {
	rate    int
	setRate func(int)

	mu       sync.Mutex
	requests int
}

func (s *sampler) addRequests(delta int) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.requests += delta; s.requests > 0 {
		s.setRate(s.rate)
	} else {
		s.setRate(0)
	}
}

func (o *Ops) profile(ctx *fasthttp.RequestCtx) {
	s := contentionSamplers[string(ctx.Path())]

	if s != nil && o.samplesContention && ctx.QueryArgs().Has("seconds") {
		s.addRequests(1)
		defer s.addRequests(-1)
	}

	pprofhandler.PprofHandler(ctx)
}
