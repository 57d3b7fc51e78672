package retired

import "github.com/scrip-engine/scrip/internal/coupon"

// Found is the result of a search in one slot.
type Found struct {
	// UpTo is the journal sequence up to which the search is complete. Later batches take precedence.
	UpTo uint64
	// Codes holds the newest state of each match.
	Codes List
}

// FoundPublication is the result of a search for a name.
type FoundPublication struct {
	UpTo  uint64 // as in Found
	Entry Publication
}

// Index finds the contents of a shard's batches. It is node-local and may lag, so Apply never uses it.
// Its methods are safe for concurrent use, and the caller must not modify their results.
type Index interface {
	// MayContain reports whether a code in the slot's batches up to record head may have a hash. It
	// reads only memory, and does not call the shard.
	MayContain(slot uint16, hash uint32, head uint64) bool

	// ByHash finds the codes of a slot that have a hash.
	ByHash(slot uint16, hash uint32) (Found, error)

	// ByOrdinal finds a code by its place. The result may include others.
	ByOrdinal(slot uint16, ordinal uint32) (Found, error)

	// Publication finds the newest entry with a name, which may not exist.
	Publication(name coupon.Hash) (FoundPublication, error)

	// CreationPage returns a page of the creation log, or nil if it is not indexed yet.
	CreationPage(number uint32) (CreationPage, error)

	// CatchUp returns once a chain is indexed up to its current head.
	CatchUp(chain uint16) error

	// TryCatchUp is like CatchUp, but fails if it would have to wait long for other callers.
	TryCatchUp(chain uint16) error
}
