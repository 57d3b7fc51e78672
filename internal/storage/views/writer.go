package views

import (
	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// Cache sizes, in entries. Returning customers need a head and a count each; codes and orders are
// reused soon or never. A head takes 230 bytes plus its tail and a count 220, for 48 MB in total.
const (
	headsMax           = 104 << 10
	shortLivedHeadsMax = 8 << 10 // heads of codes and orders
	countsMax          = 104 << 10
	minutesMax         = 4 << 10
	blocksMax          = 8 << 10
	sumsMax            = 8 << 10
	statesMax          = 16 << 10
	flowsMax           = 512 // 2 KB each
	rollbackMasksMax   = 1 << 10
	takingsMax         = 8 << 10
	spendsBackMax      = 8 << 10
	resultsMax         = 16 << 10
	repeatedMax        = 16 << 10
	duplicatesMax      = 16 << 10
)

const (
	// commitKeys bounds one commit, at about 16 MB of buffers.
	commitKeys = 120 << 10
	// nurseryKeys is the size of a nursery generation, about 9 MB.
	nurseryKeys = 128 << 10
)

type anyCache interface {
	changed() int
	nearlyFull() bool
	flush(d *writeBuffer)
	committed()
}

// projector turns journal records into lists and counts. One follower owns it, and each commit is
// atomic.
type projector struct {
	shard int
	src   Source
	items ItemReader // nil: promotions have no results
	db    *pebble.DB
	mark  watermark // of the newest record that was projected

	indexVersion uint64 // of db

	buffer   writeBuffer
	ingester *ingester // nil: every commit is a batch
	records  int       // projected since the last commit
	written  watermark // of that commit
	keysMax  int       // of one commit

	background backgroundCommit

	heads, shortLivedHeads scopeCache[head, *head]
	counts                 scopeCache[Counts, *Counts]
	minutes                cache[Bucket, *Bucket]
	blocks                 cache[block, *block]
	sums                   cache[sum, *sum]
	states                 cache[codeState, *codeState]
	flows                  cache[flow, *flow]
	returned               cache[rollbackMask, *rollbackMask]
	takings                cache[Takings, *Takings]
	results                cache[Results, *Results]
	repeated               cache[repeatedOrder, *repeatedOrder]
	duplicates             cache[duplicates, *duplicates]
	spendsBack             cache[spendBack, *spendBack]
	exists                 *existenceFilter
	nursery                nursery
	recent                 *recentOrders // nil with several shards, since an order can span them
	all                    []anyCache

	lastOffset int64 // the last result of issueOf; only a hint

	key    []byte // scratch
	scopes []scope
	orders orderScopeCache
	card   shard.Look
	family family
	refs   []Ref
	other  journal.Record
}

// newProjector divides the cache budgets evenly among followers.
func newProjector(shard int, src Source, db *pebble.DB, mark watermark, followers int) *projector {
	p := &projector{shard: shard, src: src, db: db, mark: mark, written: mark, keysMax: commitKeys / followers,
		nursery: nursery{size: nurseryKeys / followers},
		minutes: newCache[Bucket](minutesMax / followers),
		blocks:  newCache[block](blocksMax / followers),
		sums:    newCache[sum](sumsMax / followers),
		states:  newCache[codeState](statesMax / followers),
		flows:   newCache[flow](flowsMax / followers),
		exists:  newExistenceFilter(shard, followers),

		returned: newCache[rollbackMask](rollbackMasksMax / followers),
		takings:  newCache[Takings](takingsMax / followers),
		results:  newCache[Results](resultsMax / followers),

		repeated:   newCache[repeatedOrder](repeatedMax / followers),
		duplicates: newCache[duplicates](duplicatesMax / followers),
		spendsBack: newCache[spendBack](spendsBackMax / followers),
	}
	p.indexVersion = indexVersion
	p.heads = newScopeCache[head](p, headsMax/followers)
	p.shortLivedHeads = newScopeCache[head](p, shortLivedHeadsMax/followers)
	p.counts = newScopeCache[Counts](p, countsMax/followers)
	if followers == 1 {
		p.recent = &recentOrders{size: recentOrdersMax}
	}
	p.all = []anyCache{&p.heads, &p.shortLivedHeads, &p.counts, &p.minutes, &p.blocks, &p.sums, &p.states, &p.flows, &p.returned, &p.takings, &p.results,
		&p.repeated, &p.duplicates, &p.spendsBack}
	return p
}

// resumeProjector returns a projector that continues from a store's watermark.
func (v *Views) resumeProjector(db *pebble.DB, dir string, shard int) (*projector, error) {
	var mark watermark
	if err := get(db, watermarkKey(shard), &mark); err != nil {
		return nil, err
	}

	p := newProjector(shard, v.cfg.Sources[shard], db, mark, len(v.cfg.Sources))
	p.ingester = v.newIngester(db, dir, shard)
	if newReader := v.cfg.NewItemReader; newReader != nil {
		p.items = newReader(shard)
	}

	return p, nil
}

// advanceTo moves the watermark to a record that has been projected in full.
func (p *projector) advanceTo(rec *journal.Record) {
	p.mark.seq, p.mark.stamp, p.mark.check = rec.Seq, rec.Stamp, recordChecksum(rec)
	p.records++
}

// full reports whether the pending commit has reached its size limit.
func (p *projector) full() bool {
	keys := len(p.buffer.entries)
	for _, c := range p.all {
		if keys += c.changed(); c.nearlyFull() {
			return true
		}
	}
	return keys >= p.keysMax
}

// locateHead returns the cache and the key of a list's head. The key aliases p.key.
func (p *projector) locateHead(s scope, c class) (*scopeCache[head, *head], []byte) {
	p.key = append(appendList(p.key[:0], p.shard, s, c), partHead)
	if s.isShortLived() {
		return &p.shortLivedHeads, p.key
	}
	return &p.heads, p.key
}

// headOf returns the head of a list for modification.
func (p *projector) headOf(s scope, c class) (*head, error) {
	heads, key := p.locateHead(s, c)
	return heads.edit(p.db, key)
}

// append adds a run to the end of a list and returns its first position.
func (p *projector) append(s scope, c class, r run) (int64, error) {
	if err := p.trackOrder(s, c, r.seq); err != nil {
		return 0, err
	}

	heads, key := p.locateHead(s, c)
	err := heads.update(p.db, key, func(h *head) { h.add(&r) })
	return r.start, err
}

// lengthOf returns the number of entries in a list.
func (p *projector) lengthOf(s scope, c class) (int64, error) {
	if p.exists.lacksLists(s, c) {
		return 0, nil
	}
	heads, key := p.locateHead(s, c)
	h, err := heads.edit(p.db, key)
	return h.n, err
}

// hasMarks reports whether any entry of a list is marked. Unlike headOf, it causes no write.
func (p *projector) hasMarks(s scope, c class) (bool, error) {
	heads, key := p.locateHead(s, c)

	h, err := heads.peek(p.db, key)
	if err != nil {
		return false, err
	}

	return h.marked > 0, nil
}

// markSeq marks offset within the run that a record left in a list. It reports
// whether there is such a run.
func (p *projector) markSeq(s scope, c class, seq uint64, offset int64) (bool, error) {
	r, ok, err := p.find(s, c, seq)
	if err != nil || !ok || offset >= r.count {
		return false, err
	}
	return true, p.markRange(s, c, r.start+offset, r.start+offset+1)
}

// find returns the run that a record left in a list.
func (p *projector) find(s scope, c class, seq uint64) (r run, ok bool, err error) {
	l, err := p.open(s, c)
	if err != nil || l.head.n == 0 {
		return run{}, false, err
	}
	defer l.close()
	pos, err := l.firstFrom(seq)
	if err != nil || pos == l.head.n {
		return run{}, false, err
	}
	err = l.at(pos, &r)
	return r, err == nil && r.seq == seq, err
}

// open returns a list including uncommitted entries. It is valid until the next append and must be
// closed.
func (p *projector) open(s scope, c class) (*list, error) {
	h, err := p.headOf(s, c)
	if err != nil {
		return nil, err
	}
	return &list{r: committedStore{p.db, p}, prefix: appendList(nil, p.shard, s, c), head: *h}, nil
}

// markRange idempotently marks positions [from, until) of a list (V3).
func (p *projector) markRange(s scope, c class, from, until int64) error {
	prefix := appendList(nil, p.shard, s, c)
	h, err := p.headOf(s, c)
	if err != nil {
		return err
	}
	for n := from >> blockShift; n<<blockShift < until; n++ {
		p.key = appendAt(append(p.key[:0], prefix...), partBlock, n)
		b, err := p.blocks.edit(p.db, p.key)
		if err != nil {
			return err
		}
		base := n << blockShift
		added := b.set(max(from-base, 0), min(until-base, blockPositions))
		h.marked += added
		for _, l := range sums {
			p.key = appendAt(append(p.key[:0], prefix...), l.part, base>>l.shift)
			count, err := p.sums.edit(p.db, p.key)
			if err != nil {
				return err
			}
			count.marked += added
		}
	}
	return nil
}

// set sets bits [from, until) and returns the number newly set.
func (b *block) set(from, until int64) (added int64) {
	for bit := from; bit < until; bit++ {
		if !b.has(bit) {
			b.words[bit/64] |= 1 << (bit % 64)
			added++
		}
	}
	return added
}
