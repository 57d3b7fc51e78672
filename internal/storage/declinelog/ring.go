package declinelog

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// ring holds recent declines. Writers claim slots in turn and contend only after a full wraparound.
// Slots are pointer-free, so the GC skips them. They take megabytes, so the first decline allocates them.
type ring struct {
	next     atomic.Uint64 // turns claimed
	size     uint64
	allocate sync.Once // precedes the first turn, so a reader that sees a turn also sees the slots
	slots    []slot
	saved    uint64 // last turn written to disk; guarded by ringLog.mu
}

// rings separates unknown codes and validations, so that neither can evict declined redemptions.
type rings struct {
	tickets     atomic.Uint64 // orders records across the rings
	unknown     uint16        // the key of a code that does not exist
	guessed     *ring
	others      *ring
	validations *ring
}

func newRings(records int, unknown uint16) *rings {
	return &rings{unknown: unknown, guessed: newRing(max(records/guessedShare, 1)), others: newRing(records),
		validations: newRing(records)}
}

// all returns the rings. Their order is persisted.
func (r *rings) all() [3]*ring { return [...]*ring{r.others, r.guessed, r.validations} }

func (r *rings) put(n *Refusal, key uint16) {
	to := r.others
	if key == r.unknown {
		to = r.guessed
	} else if n.Operation == Validation {
		to = r.validations
	}
	to.put(n, key, r.tickets.Add(1))
}

// dropped counts the overwritten records, except in the ring of validations.
func (r *rings) dropped() uint64 { return r.guessed.dropped() + r.others.dropped() }

type slot struct {
	mu   sync.Mutex
	turn uint64 // guarded by mu, like entry
	entry
}

// entry is a stored decline.
type entry struct {
	ticket uint64 // 0 if the slot is empty

	time      int64
	code      uint64 // CodeHash
	voucher   coupon.ID
	customer  coupon.ID
	project   uint32
	campaign  uint32
	rule      uint32
	branch    uint32
	key       uint16
	operation Operation
	scope     uint8
	cause     uint8
	tail      uint8 // lengths of the strings packed in text
	order     uint8
	request   uint8
	text      [tailBytesMax + orderBytesMax + requestIDBytesMax]byte
}

func newRing(records int) *ring { return &ring{size: uint64(records)} }

// prepare must be called before a turn is claimed.
func (r *ring) prepare() {
	r.allocate.Do(func() { r.slots = make([]slot, r.size) })
}

func (r *ring) slotOf(turn uint64) *slot { return &r.slots[(turn-1)%r.size] }

func (r *ring) put(n *Refusal, key uint16, ticket uint64) {
	r.prepare()

	turn := r.next.Add(1)
	s := r.slotOf(turn)
	s.mu.Lock()
	if turn > s.turn { // otherwise a later writer got here first
		s.turn, s.ticket = turn, ticket
		s.fill(n, key)
	}
	s.mu.Unlock()
}

func (s *slot) fill(n *Refusal, key uint16) {
	s.time, s.code, s.voucher, s.customer = n.Time, n.CodeHash, n.Voucher, n.Customer
	s.project, s.campaign, s.rule, s.branch = n.Project, n.Campaign, n.Rule, n.Branch
	s.key, s.scope, s.cause = key, scopeNumber(n.Scope), causeNumber(n.Cause)
	s.operation = n.Operation
	s.setText(TailOf(n.Code), n.Order, n.RequestID)
}

func (s *entry) setText(tail, order, request string) {
	at := copy(s.text[:tailBytesMax], tail)
	s.tail = uint8(at)
	s.order = uint8(copy(s.text[at:at+orderBytesMax], order))
	at += int(s.order)
	s.request = uint8(copy(s.text[at:at+requestIDBytesMax], request))
}

// read copies the record with a ticket; false when it was overwritten.
func (s *slot) read(ticket uint64, names *names) (rec Record, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ticket != ticket {
		return Record{}, false
	}
	tail, order := int(s.tail), int(s.tail)+int(s.order)
	return Record{
		Ticket: ticket, Time: s.time, Key: names.texts[s.key], Project: s.project, Campaign: s.campaign,
		Voucher: s.voucher, Customer: s.customer, Scope: scopes[s.scope], Cause: causes[s.cause], Rule: s.rule, Branch: s.branch,
		CodeTail: string(s.text[:tail]), Order: string(s.text[tail:order]),
		RequestID: string(s.text[order : order+int(s.request)]), Validation: s.operation == Validation,
	}, true
}

type ringMatch struct {
	ticket uint64
	slot   *slot
}

// find appends matching records, locking one slot at a time.
func (r *ring) find(matches func(*slot) bool, to []ringMatch) []ringMatch {
	for i := range r.used() {
		s := &r.slots[i]
		s.mu.Lock()
		if s.ticket != 0 && matches(s) {
			to = append(to, ringMatch{s.ticket, s})
		}
		s.mu.Unlock()
	}
	return to
}

// used returns the number of slots that were ever claimed.
func (r *ring) used() uint64 { return min(r.next.Load(), r.size) }

// remove clears the matching records and reports whether there were any.
func (r *ring) remove(matches func(*entry) bool) (removed bool) {
	for i := range r.used() {
		s := &r.slots[i]
		s.mu.Lock()
		if s.ticket != 0 && matches(&s.entry) {
			s.entry, removed = entry{}, true
		}
		s.mu.Unlock()
	}
	return removed
}

func (r *ring) dropped() uint64 {
	return max(r.next.Load(), r.size) - r.size
}

// RecentQuery filters recent declines. Empty fields other than Project match everything.
type RecentQuery struct {
	Project    uint32
	Campaign   uint32
	ByCampaign bool // filter by Campaign, even if 0
	Key        string
	Code       string // a code or its last four characters; matched by those
	// CodeHash and Voucher identify a code of any length, unless zero. A record matches if any of
	// Code, CodeHash and Voucher does.
	CodeHash  uint64
	Voucher   coupon.ID
	Customer  coupon.ID
	Order     string // source id
	RequestID string
	From      int64 // unix ms, inclusive
	Until     int64 // exclusive; 0 is no bound
	// Before is a cursor that selects lower tickets. 0 starts at the newest.
	Before uint64
	Limit  int
	// WithValidations includes failed validations. Nodes up to v1.2.0 ignore it.
	WithValidations bool `json:",omitempty"`
}

// Recent is a page of declines, newest first.
type Recent struct {
	Records []Record
	// Total counts all matches seen during the scan.
	Total int
	More  bool
	// Dropped counts records overwritten, across all projects.
	Dropped uint64
	// Since is the start of recording or of the retention period, in Unix ms.
	Since int64
}

// Recent queries recent declines, locking one slot at a time.
func (r *Recorder) Recent(q *RecentQuery) Recent {
	out := Recent{Dropped: r.rings.dropped(), Since: max(r.ringLog.since, r.clock.UnixMilli()-retentionMillis)}
	key := r.names.number(q.Key)
	if q.Key != "" && key == 0 && q.Key != other {
		return out
	}
	tail := q.Code
	if utf8.RuneCountInString(tail) != tailChars {
		tail = TailOf(q.Code)
	}
	if q.Code != "" && tail == "" && q.CodeHash == 0 && q.Voucher.Seq == 0 {
		return out // short codes have no stored tail
	}
	match := func(s *slot) bool { return q.matches(s, key, tail) }
	all := r.rings.guessed.find(match, r.rings.others.find(match, nil))
	if q.WithValidations {
		all = r.rings.validations.find(match, all)
		out.Dropped += r.rings.validations.dropped()
	}
	slices.SortFunc(all, func(a, b ringMatch) int { return cmp.Compare(b.ticket, a.ticket) })
	out.Total = len(all)
	for _, f := range all {
		if q.Before != 0 && f.ticket >= q.Before {
			continue
		}
		if len(out.Records) == q.Limit {
			out.More = true
			break
		}
		if rec, ok := f.slot.read(f.ticket, r.names); ok {
			out.Records = append(out.Records, rec)
		}
	}
	return out
}

// matches is called with the slot's lock held.
func (q *RecentQuery) matches(s *slot, key uint16, code string) bool {
	tail, order := int(s.tail), int(s.tail)+int(s.order)
	return s.project == q.Project &&
		(q.WithValidations || s.operation != Validation) &&
		(!q.ByCampaign || s.campaign == q.Campaign) &&
		(q.Key == "" || s.key == key) &&
		(q.Customer == coupon.ID{} || s.customer == q.Customer) &&
		s.time >= q.From && (q.Until == 0 || s.time < q.Until) &&
		q.matchesCode(s, string(s.text[:tail]), code) &&
		(q.Order == "" || string(s.text[tail:order]) == q.Order) &&
		(q.RequestID == "" || string(s.text[order:order+int(s.request)]) == q.RequestID)
}

func (q *RecentQuery) matchesCode(s *slot, has, tail string) bool {
	switch {
	case tail != "" && strings.EqualFold(has, tail),
		q.CodeHash != 0 && s.code == q.CodeHash,
		q.Voucher.Seq != 0 && s.voucher == q.Voucher:
		return true
	}
	return tail == "" && q.CodeHash == 0 && q.Voucher.Seq == 0
}
