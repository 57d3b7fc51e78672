package catalog

import "github.com/scrip-engine/scrip/internal/coupon"

// IDs derive from log positions, which repeat after a restore from backup. A client holding a lost
// ID could then modify an unrelated object. Every ID therefore includes a generation, which a
// restored cluster changes before any other write (C7).

// SetGeneration sets the ID generation. It is chosen randomly, so that several restores of one
// backup differ.
type SetGeneration struct {
	Generation uint16 `json:"generation"`
}

func (*SetGeneration) kind() Kind { return KindSetGeneration }

func (*SetGeneration) scope() (uint32, string) { return 0, "" }

func (b *SetGeneration) check() error {
	var c checker
	c.require(b.Generation != 0, "generation", "0 is reserved for a cluster that was never restored")
	return c.err
}

func (b *SetGeneration) apply(x *txn) Reply {
	if x.next.cluster == nil {
		return reject(coupon.ResourceNotFound)
	}
	cluster := *x.next.cluster
	cluster.Generation = b.Generation
	x.next.cluster = &cluster
	x.record("cluster.restored", 0, cluster.ID, summary{})
	return x.done(cluster.ID, 0)
}

const (
	// generationShift leaves 44 bits to the index: at ten thousand entries a second
	// they last for fifty years, and the catalog sees a few a second.
	generationShift = 44
	indexMax        = 1<<generationShift - 1
)

// Number returns the number encoded in the public ID of the record's event.
func (r *Record) Number() uint64 { return idNumber(r.Generation, r.Seq) }

// idNumber combines a generation and an index of at most indexMax.
func idNumber(generation uint16, index uint64) uint64 {
	return uint64(generation)<<generationShift | index
}
