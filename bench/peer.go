package bench

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"slices"

	"github.com/scrip-engine/scrip/engine"
)

// Caller sends requests through a system's own client. Each is used by one goroutine.
type Caller interface {
	// Call sends op and classifies the response into v, which the caller has reset.
	Call(ctx context.Context, op *Op, v *Verdict)
	// Close releases the connection after all calls have completed.
	Close()
}

// Peer is a system to compare with Scrip. The caller is responsible for auditing it.
type Peer struct {
	// Address and Protocol are for the loop.
	Address  string
	Protocol func(*Shape) Protocol
	// Open, if set, overrides Address and Protocol.
	Open func(*Shape) (Caller, error)
}

// PeerLoad is the workload of one run against a peer.
type PeerLoad struct {
	Label string
	Load  Load
	// Seed determines the codes and idempotency keys. Runs that share codes must set distinct Keys.
	Seed, Keys uint64
	// First and Count are the codes; Unique uses each once.
	First, Count uint64
	Unique       bool
	// Guess sends nonexistent codes.
	Guess bool
	// Customers is the number of customer IDs to cycle through; 0 omits the customer.
	Customers uint64
	// Full requests full responses, if supported.
	Full bool
	// Observe may be nil.
	Observe Observer
}

// Told summarizes a run's acknowledgments, including warm-up (B5).
type Told struct {
	// Acknowledged counts successes, and Double counts duplicate IDs among them.
	Acknowledged int64 `json:"acknowledged"`
	Double       int64 `json:"double,omitempty"`
	// Unknown counts writes with unknown outcomes.
	Unknown int64 `json:"unknown,omitempty"`
}

// DrivePeer runs a load against a peer and returns the measurements and the totals to audit.
func DrivePeer(ctx context.Context, p *Peer, l *PeerLoad) (*Result, *Told, error) {
	if err := l.Load.Check(); err != nil {
		return nil, nil, err
	}
	runtime.GC() // collect setup garbage before measuring
	shape := &Shape{Codes: NewCodes(l.Seed), KeyPrefix: fmt.Sprintf("b%08x-", uint32(mix(orElse(l.Keys, l.Seed)))), Amount: orderAmount,
		Customers: l.Customers > 0, Full: l.Full}
	var ledgers []*Ledger
	var used, keys Counter
	job := &Job{Load: l.Load, Label: l.Label, Address: p.Address, observe: l.Observe, Script: func(lane int) Script {
		ledgers = append(ledgers, new(Ledger))
		return l.script(lane, ledgers[len(ledgers)-1], &used, &keys)
	}}
	job.Load.Seed = orElse(l.Keys, l.Seed)
	before := cpuTime()
	tally, err := p.drive(ctx, job, shape)
	if err != nil {
		return nil, nil, err
	}
	result := newResult(0, &l.Load, tally)
	if sent := tally.Sent + tally.WarmUp; sent > 0 {
		result.GeneratorCPU = float64((cpuTime() - before).Microseconds()) / float64(sent)
	}
	return result, summarizeLedgers(ledgers), nil
}

func (l *PeerLoad) script(lane int, ledger *Ledger, used, keys *Counter) Script {
	rng := rand.New(rand.NewPCG(orElse(l.Keys, l.Seed), uint64(lane)+2))
	codes := Picker{first: l.First, count: l.Count, rng: rng}
	if l.Unique {
		codes.unique = used
	}
	s := redeemScript{ledger: ledger, codes: codes, keys: keys, customers: l.Customers}
	if l.Guess {
		return &guesses{redeemScript: s, flood: 1, rng: rng}
	}
	return &s
}

func (p *Peer) drive(ctx context.Context, job *Job, shape *Shape) (*Tally, error) {
	if p.Open == nil {
		job.Protocol = func() Protocol { return p.Protocol(shape) }
		return Drive(ctx, job)
	}
	return driveCallers(ctx, job, func() (caller, error) {
		c, err := p.Open(shape)
		return peerCaller{c}, err
	})
}

type peerCaller struct{ foreign Caller }

func (c peerCaller) call(ctx context.Context, op *Op, v *Verdict) { c.foreign.Call(ctx, op, v) }
func (c peerCaller) close()                                       { c.foreign.Close() }

// EnginePeer is an engine of this process: each connection of a load is a goroutine
// that calls it.
func EnginePeer(e *engine.Engine) *Peer {
	return &Peer{Open: func(s *Shape) (Caller, error) {
		return inProcess{&engineCaller{engine: e, shape: s, baseCall: e.Default()}}, nil
	}}
}

type inProcess struct{ c *engineCaller }

func (p inProcess) Call(ctx context.Context, op *Op, v *Verdict) { p.c.call(ctx, op, v) }
func (p inProcess) Close()                                       { p.c.close() }

// CSV returns an import file with n codes, starting at index first.
func CSV(c Codes, first, n uint64) io.Reader { return c.csv(first, n) }

func summarizeLedgers(ledgers []*Ledger) *Told {
	acks := new(Told)
	var ids []uint64
	for _, l := range ledgers {
		l.uses.each(func(u use) { ids = append(ids, u.id) })
		acks.Unknown += int64(len(l.Unknowns)) + l.Overflow
	}
	acks.Acknowledged = int64(len(ids))
	slices.Sort(ids)
	acks.Double = acks.Acknowledged - int64(len(slices.Compact(ids)))
	return acks
}

// MeasureDevice measures fdatasync latency in dir.
func MeasureDevice(ctx context.Context, dir string) (*Fdatasync, error) { return probeDevice(ctx, dir) }

// ThisMachine describes the local host.
func ThisMachine() Machine { return thisMachine() }

// SpreadOf returns the minimum, median and maximum.
func SpreadOf(values []float64) Spread { return spreadOf(values) }
