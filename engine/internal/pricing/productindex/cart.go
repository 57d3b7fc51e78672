package productindex

import (
	"bytes"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/pricing/invertedindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/sys/idfilter"
	"github.com/scrip-engine/scrip/wire"
)

// Cart holds the lines of one request with their products. It is not safe for concurrent use, and must
// not be copied. The zero value is ready for Resolve.
type Cart struct {
	Lines []Line

	index *Index
	now   int64
	epoch epoch
	none  membership // of unknown products

	// Callers test each line against one collection before they turn to the next.
	lastName       string
	lastCollection *collection
}

// Line is an order line with its catalog item.
type Line struct {
	Item
	Requested *wire.OrderItem

	// IsMerchandise excludes shipping, fees and gift cards. The caller sets it after Resolve.
	IsMerchandise bool

	cart       *Cart
	isCategory bool // a register has sent a collection, or "other", in place of a product

	// The collections of the stored item and of the line as purchased. Nil until they are needed.
	stored, purchased *membership
}

// Resolve replaces the cart's lines. It refers to items, which must not change while it is in use.
func (c *Cart) Resolve(ix *Index, items []wire.OrderItem, zone *time.Location) {
	ix.Prefetch(items)

	c.Reset()
	c.index, c.epoch = ix, ix.collections.epochAt(zone, c.now)
	c.Lines = slices.Grow(c.Lines, len(items))[:len(items)]

	for i := range items {
		line, item := &c.Lines[i], &items[i]

		line.Item, line.Requested, line.cart = ix.FindLine(item), item, c
		line.isCategory = item.SourceID == wire.SourceOther || strings.HasPrefix(item.SourceID, wire.SourceOfCollection)
	}
}

// Reset empties the cart and keeps its memory.
func (c *Cart) Reset() {
	clear(c.Lines)
	*c = Cart{Lines: c.Lines[:0]}
}

// Holds reports whether the cart was resolved from this index and this very slice.
func (c *Cart) Holds(ix *Index, items []wire.OrderItem) bool {
	return c.index == ix && len(c.Lines) == len(items) && (len(items) == 0 || c.Lines[0].Requested == &items[0])
}

// SetTime sets the time at which filters are evaluated, in Unix milliseconds.
func (c *Cart) SetTime(now int64) {
	if now != c.now {
		c.moveTo(now)
	}
}

func (c *Cart) moveTo(now int64) {
	previous := c.epoch
	c.now, c.epoch = now, c.index.collections.epochAt(c.epoch.zone, now)

	if c.epoch == previous {
		return
	}

	for i := range c.Lines {
		c.Lines[i].stored, c.Lines[i].purchased = nil, nil
	}
}

// collectionNamed returns the collection with an ID or name, or nil.
func (c *Cart) collectionNamed(name string) *collection {
	if c.lastCollection == nil || name != c.lastName {
		c.lastName, c.lastCollection = name, c.index.collections.named(name)
	}

	return c.lastCollection
}

// In reports whether the line is in the collection with an ID or name. A filter matches only merchandise,
// and sees Line.Field.
func (l *Line) In(name string) discount.Answer {
	c := l.cart.collectionNamed(name)

	switch {
	case c == nil:
		return discount.Unknown
	case l.isCategory:
		sent, ok := strings.CutPrefix(l.Requested.SourceID, wire.SourceOfCollection)
		return discount.AnswerOf(ok && (sent == c.document.ID || sent == c.document.Key))
	case !c.readable:
		return discount.Unknown
	}

	l.match()

	if c.Filter != nil {
		// A filter such as "not on sale" must not match shipping.
		return discount.AnswerOf(l.IsMerchandise && l.purchased.has(c.ordinal))
	}

	return discount.AnswerOf(l.stored.has(c.ordinal))
}

// AddNames adds the IDs and source IDs of the line's item and, with collections, every name for which In
// can report Yes.
func (l *Line) AddNames(to *idfilter.Filter, collections bool) {
	for _, d := range [...]*catalog.Document{l.Product, l.Sku} {
		if d != nil {
			to.Add(d.ID)
			to.Add(d.Key)
		}
	}

	switch {
	case !collections:
	case l.isCategory:
		*to = idfilter.Full()
	default:
		l.match()
		to.AddAll(&l.stored.filter)
		to.AddAll(&l.purchased.filter)
	}
}

// AppendNameKeys appends the keys of the line's IDs, and of the collections that contain it under any
// evaluation version.
func (l *Line) AppendNameKeys(dst []invertedindex.Key) []invertedindex.Key {
	productID, skuID := IDsOf(l.Requested)
	source := l.Requested.SourceID

	add := func(name string) {
		if name != "" {
			dst = append(dst, invertedindex.NameKey(name))
		}
	}

	add(productID)
	add(skuID)
	add(source)

	for _, d := range [...]*catalog.Document{l.Product, l.Sku} {
		if d == nil {
			continue
		}

		add(d.ID)

		if d.Key != source {
			add(d.Key)
		}
	}

	if !l.cart.index.HasCollections() {
		return dst
	}

	return l.appendCollectionKeys(dst)
}

func (l *Line) appendCollectionKeys(dst []invertedindex.Key) []invertedindex.Key {
	if l.isCategory {
		sent, ok := strings.CutPrefix(l.Requested.SourceID, wire.SourceOfCollection)
		if c := l.cart.index.collections.named(sent); ok && c != nil {
			dst = append(dst, c.nameKeys()...)
		}

		return dst
	}

	l.match()

	if l.IsMerchandise && l.purchased != l.stored {
		dst = append(dst, l.purchased.names...)
	}

	return append(dst, l.stored.names...)
}

// match finds the line's collections, unless it has already.
func (l *Line) match() {
	if l.stored != nil {
		return
	}

	l.stored = l.storedCollections()

	if l.Exists() && !l.overridesFilteredField() {
		l.purchased = l.stored
		return
	}

	l.purchased = l.describedCollections()
}

func (l *Line) storedCollections() *membership {
	cart := l.cart
	if !l.Exists() {
		return &cart.none
	}

	if known := l.compiled.collections.Load(); known != nil && known.epoch == cart.epoch {
		return known
	}

	found := l.collectionsWhere(func(c *collection) bool { return c.contains(&l.Item, cart.epoch.zone, cart.now) })
	l.compiled.collections.Store(found)

	return found
}

func (l *Line) collectionsWhere(contains func(*collection) bool) *membership {
	all := l.cart.index.collections
	found := slices.DeleteFunc(all.candidates(l), func(c *collection) bool { return !contains(c) })

	return all.memberships.of(l.cart.epoch, found)
}

func (l *Line) overridesFilteredField() (overrides bool) {
	if it := l.Requested; len(it.Metadata)+len(it.SKU.Metadata)+len(it.Product.Metadata) == 0 {
		return false
	}

	compare := func(key, value []byte) {
		overrides = overrides || !bytes.Equal(value, l.metadataValue(key))
	}

	for _, metadata := range l.ownMetadata() {
		eachTestedMember(metadata, &l.cart.index.collections.fields, compare)
	}

	return overrides
}
