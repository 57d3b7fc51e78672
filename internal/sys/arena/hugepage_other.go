//go:build unix && !linux && !race

package arena

// hugePage: other kernels decide by themselves, given the alignment.
const hugePage = 2 << 20

func adviseHuge([]byte) {}

func prefault(*[RegionBytes]byte) {} // pages fault on first use
