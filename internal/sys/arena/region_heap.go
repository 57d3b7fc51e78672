//go:build !unix || race

package arena

func newRegion() *[RegionBytes]byte { return new([RegionBytes]byte) }

func freeRegion(*[RegionBytes]byte) {}

func prefault(*[RegionBytes]byte) {}

func mapWords(int) []uint64 { return nil }

func unmapWords([]uint64) {}
