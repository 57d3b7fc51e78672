package bench

import (
	"slices"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// Report is the result of a benchmark, as printed by `scrip bench -o json`.
type Report struct {
	// Answer summarizes whether the machine can handle a flash sale.
	Answer   string    `json:"answer,omitempty"`
	Scenario string    `json:"scenario"`
	About    string    `json:"about"`
	Began    time.Time `json:"began"`
	Machine  Machine   `json:"machine"`
	Version  string    `json:"version"`
	Target   Target    `json:"target"`
	Device   Device    `json:"device"`
	Seed     uint64    `json:"seed"`
	Settings Settings  `json:"settings"`
	Phases   []*Phase  `json:"phases"`
	// Rehearsal is set for that scenario.
	Rehearsal *Rehearsal `json:"rehearsal,omitempty"`
	// Figures are derived from all runs.
	Figures []Figure `json:"figures,omitempty"`
	// Notes give context for the figures.
	Notes []string `json:"notes,omitempty"`
	// Failures invalidate the results.
	Failures []string `json:"failures,omitempty"`
	// Left describes data left on an existing server.
	Left *Leftover `json:"left,omitempty"`
}

// Settings records the load and data configuration.
type Settings struct {
	Connections int     `json:"connections"`
	Threads     int     `json:"threads"`
	Rate        float64 `json:"rate,omitempty"` // per second; 0 for a closed loop
	Arrivals    string  `json:"arrivals,omitempty"`
	Runs        int     `json:"runs"`
	WarmUp      float64 `json:"warm_up_seconds"`
	Duration    float64 `json:"duration_seconds"`
	Codes       uint64  `json:"codes"`
	Zipf        float64 `json:"zipf,omitempty"`
	Answers     string  `json:"answers"` // minimal or full
	Driver      string  `json:"driver"`
}

// Figure is a derived number.
type Figure struct {
	Name string `json:"name"`
	// Metric is the name used in a Condition, if any.
	Metric string  `json:"metric,omitempty"`
	Value  float64 `json:"value"`
	Unit   string  `json:"unit,omitempty"`
	// Low and High are the range across runs, if available.
	Low  float64 `json:"low,omitempty"`
	High float64 `json:"high,omitempty"`
}

// Phase is one kind of load with all its runs.
type Phase struct {
	Label string    `json:"label"`
	Open  bool      `json:"open_loop"`
	Rate  float64   `json:"offered_rate,omitempty"`
	Runs  []*Result `json:"runs"`
}

// Result is one run.
type Result struct {
	Run     int     `json:"run"`
	Seconds float64 `json:"seconds"`
	// Rates are per second. AnswerRate counts successes and declines of all kinds.
	RedemptionRate float64          `json:"redemptions_per_second"`
	AnswerRate     float64          `json:"answers_per_second"`
	Scheduled      int64            `json:"scheduled"`
	Sent           int64            `json:"sent"`
	Dropped        int64            `json:"dropped"`
	Unfinished     int64            `json:"unfinished"`
	WarmUp         int64            `json:"warm_up_requests"`
	Kinds          []KindResult     `json:"kinds"`
	Refusals       map[string]int64 `json:"refusals,omitempty"`
	Failures       map[string]int64 `json:"failures,omitempty"`
	RequestBytes   float64          `json:"request_bytes_mean"`
	AnswerBytes    float64          `json:"answer_bytes_mean"`
	RanOut         bool             `json:"codes_ran_out,omitempty"`
	// CodesMade and CodeRate are set by the import and generate scenarios.
	CodesMade int64   `json:"codes_made,omitempty"`
	CodeRate  float64 `json:"codes_per_second,omitempty"`
	// GeneratorCPU is CPU time per request in microseconds; 0 for an in-process target.
	GeneratorCPU float64 `json:"generator_cpu_us,omitempty"`
	// Course counts redemptions per 100 ms interval.
	Course []uint32 `json:"course,omitempty"`
	Audit  *Audit   `json:"audit,omitempty"`
	// SentLate is the p99 open-loop send delay in milliseconds. Latencies include it (B1).
	SentLate float64 `json:"sent_late_p99_ms,omitempty"`
	// Memory is the target's peak resident size in MiB.
	Memory float64 `json:"memory_peak_mib,omitempty"`
}

// KindResult holds results for one request kind. Latencies cover successes and declines, in
// milliseconds from the intended start.
type KindResult struct {
	Kind      string             `json:"kind"`
	Succeeded int64              `json:"succeeded"`
	Refused   int64              `json:"refused"`
	Unknown   int64              `json:"unknown"`
	Failed    int64              `json:"failed"`
	Shed      int64              `json:"shed,omitempty"`
	Units     int64              `json:"redemptions,omitempty"`
	Mean      float64            `json:"mean_ms"`
	Min       float64            `json:"min_ms"`
	Max       float64            `json:"max_ms"`
	At        map[string]float64 `json:"percentiles_ms"`
	// ShedAt holds latency percentiles of shed requests.
	ShedAt    map[string]float64 `json:"shed_percentiles_ms,omitempty"`
	OverRange int64              `json:"over_range,omitempty"`
	// Curve is latency by percentile for the chart: pairs of percentile and
	// milliseconds.
	Curve [][2]float64 `json:"curve,omitempty"`
}

var percentiles = []struct {
	name string
	at   float64
}{{"p50", 50}, {"p90", 90}, {"p99", 99}, {"p99.9", 99.9}, {"p99.99", 99.99}}

func newReport(c *Config) *Report {
	r := &Report{
		Scenario: c.Scenario, About: About(c.Scenario), Began: time.Now().UTC().Truncate(time.Second), Machine: thisMachine(),
		Version: c.Version, Target: c.Target, Seed: c.Seed,
		Settings: Settings{Connections: c.Load.Connections, Threads: c.Load.Threads, Rate: c.Load.Rate, Runs: c.Runs,
			WarmUp: c.Load.WarmUp.Seconds(), Duration: c.Load.Duration.Seconds(), Codes: c.Codes, Zipf: c.Zipf,
			Answers: "minimal", Driver: driverName(c)},
	}
	if c.Full {
		r.Settings.Answers = "full"
	}
	if c.Load.Open() {
		r.Settings.Arrivals = c.Load.Arrivals.String()
	}
	return r
}

func driverName(c *Config) string {
	switch {
	case c.Target.Address == "":
		return "callers in process"
	case c.Portable || !hasLoop:
		return "goroutine a connection"
	}
	return "epoll loop"
}

func (r *Report) add(p *phase, result *Result) {
	i := slices.IndexFunc(r.Phases, func(have *Phase) bool { return have.Label == p.label })
	if i < 0 {
		i = len(r.Phases)
		r.Phases = append(r.Phases, &Phase{Label: p.label, Open: p.load.Open(), Rate: p.load.Rate})
	}
	r.Phases[i].Runs = append(r.Phases[i].Runs, result)
}

func (r *Report) phase(label string) *Phase {
	for _, p := range r.Phases {
		if p.Label == label {
			return p
		}
	}
	return nil
}

func newResult(run int, l *Load, t *Tally) *Result {
	out := &Result{
		Run: run + 1, Seconds: t.Elapsed().Seconds(), Scheduled: t.Scheduled, Sent: t.Sent, Dropped: t.Dropped,
		Unfinished: t.Unfinished, WarmUp: t.WarmUp, Refusals: t.Refusals, Failures: t.Failures, RanOut: t.RanOut,
	}
	// An open loop lasts at least its configured duration, unless it ran out of requests.
	if d := l.Duration.Seconds(); l.Open() && !t.RanOut && out.Seconds < d && l.Requests == 0 {
		out.Seconds = d
	}
	if out.Seconds > 0 {
		out.RedemptionRate = float64(t.Units()) / out.Seconds
		out.AnswerRate = float64(t.Class(Succeeded)+t.Class(Refused)) / out.Seconds
	}
	if all := t.Sent + t.WarmUp; all > 0 {
		out.RequestBytes = float64(t.Requested) / float64(all)
		out.AnswerBytes = float64(t.Answered) / float64(all)
	}
	if t.SentLate != nil {
		out.SentLate = millis(t.SentLate.ValueAtPercentile(99))
	}
	for k, kt := range t.byKind() {
		if kt != nil {
			out.Kinds = append(out.Kinds, newKindResult(Kind(k), kt))
		}
	}
	slots := int(out.Seconds*float64(time.Second)/float64(slotWidth)) + 1
	out.Course = t.Slots[:min(slots, len(t.Slots))]
	return out
}

func newKindResult(k Kind, t *KindTally) KindResult {
	out := KindResult{
		Kind: k.String(), Succeeded: t.Classes[Succeeded], Refused: t.Classes[Refused], Unknown: t.Classes[Unknown],
		Failed: t.Classes[Failed], Shed: t.Classes[Shed], OverRange: t.OverRange, At: map[string]float64{},
	}
	if t.Shed != nil {
		out.ShedAt = percentilesOf(t.Shed)
	}
	if k.redeems() {
		out.Units = t.Units
	}
	if t.Latency.TotalCount() == 0 {
		return out
	}
	out.Mean = t.Latency.Mean() / 1e6
	out.Min, out.Max = millis(t.Latency.Min()), millis(t.Latency.Max())
	out.At = percentilesOf(t.Latency)
	out.Curve = curve(t.Latency)
	return out
}

func percentilesOf(h *hdrhistogram.Histogram) map[string]float64 {
	out := map[string]float64{}
	for _, p := range percentiles {
		out[p.name] = millis(h.ValueAtPercentile(p.at))
	}
	return out
}

func millis(nanos int64) float64 { return float64(nanos) / 1e6 }

// curveTicks is the number of points per halving of the tail.
const curveTicks = 5

func curve(h *hdrhistogram.Histogram) [][2]float64 {
	var out [][2]float64
	for _, b := range h.CumulativeDistributionWithTicks(curveTicks) {
		out = append(out, [2]float64{b.Quantile, millis(b.ValueAt)})
	}
	return out
}

// Kind returns the result for a request kind, or nil.
func (r *Result) Kind(name string) *KindResult {
	for i := range r.Kinds {
		if r.Kinds[i].Kind == name {
			return &r.Kinds[i]
		}
	}
	return nil
}
