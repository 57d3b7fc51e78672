package network

// Connected returns the number of connected peers.
func (t *TCP) Connected() (n int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, l := range t.links {
		if l.connectedIncarnation.Load() != 0 {
			n++
		}
	}
	return n
}
