package arena

// mappedWordsMin is the size of a page. Fewer words would waste most of their mapping.
const mappedWordsMin = 4096 / 8

// Words is a single block outside any Arena, for data that is replaced as it grows. Free returns it to
// the system. A small one is on the Go heap.
type Words struct {
	Data     []uint64
	isMapped bool
}

// NewWords returns n zeroed words.
func NewWords(n int) Words {
	if n >= mappedWordsMin {
		if data := mapWords(n); data != nil {
			return Words{Data: data, isMapped: true}
		}
	}

	return Words{Data: make([]uint64, n)}
}

// Free releases the block. No reader may still use its Data.
func (w *Words) Free() {
	if w.isMapped {
		unmapWords(w.Data)
	}

	*w = Words{}
}
