package access

import "testing"

func (w *world) firstLink() string {
	w.Helper()

	token, err := w.access.FirstStaffLink(w.Context())
	w.OK(err)

	return token
}

func TestNodesShareTheFirstLink(t *testing.T) {
	c := newCluster(t, 3)
	first := c.lead(0).firstLink()

	if second := c.lead(1).firstLink(); first == "" || second != first {
		t.Errorf("second link = %q, want %q", second, first)
	}
}

func TestSingleServerReplacesTheFirstLink(t *testing.T) {
	w := newWorld(t, 1)

	if first, second := w.firstLink(), w.firstLink(); second == first {
		t.Errorf("second link = %q, want another", second)
	}
}
