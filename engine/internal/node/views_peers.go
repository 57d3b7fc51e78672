package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/checkpoint"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

// heldFilesMax keeps a request within the limit of an RPC. It covers views of 200 GB.
const heldFilesMax = 25_000

// FetchViews copies the views, if this node has none, from the sender of a snapshot or else from another
// peer. It fails only if it is interrupted, and the next call then resumes.
//
// The copy can be ahead of the snapshot; see HasReceivedViews.
func (n *Node) FetchViews(ctx context.Context, sender string) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(n.Running, cancel)()

	n.viewsCopies.receiving.Lock()
	defer n.viewsCopies.receiving.Unlock()

	if n.viewsCopies.isOpening {
		return nil
	}

	inbox := viewsInbox(n.FS, n.Settings.Dir)
	inbox.Reserve = func(bytes int64) error {
		_, err := n.Disk.Space.Ask(bytes)
		return err
	}

	if exists, err := views.HasStore(n.FS, inbox.Dir); exists || err != nil {
		return err
	}

	others := slices.DeleteFunc(n.Others(), func(peer string) bool { return peer == sender })

	var failures error

	for _, peer := range append([]string{sender}, others...) {
		err := n.fetchViewsFrom(ctx, peer, inbox)
		if err == nil || ctx.Err() != nil {
			return err
		}

		failures = errors.Join(failures, err)
	}

	n.Log.Warn("no peer could supply the views, so this node builds them", "error", failures)

	return inbox.Discard()
}

// HasReceivedViews reports whether FetchViews has installed a copy. A read index that is requested after
// that covers all records in it.
func (n *Node) HasReceivedViews() bool { return n.viewsCopies.received.Load() }

// fetchViewsFrom retries a peer for as long as each attempt adds files.
func (n *Node) fetchViewsFrom(ctx context.Context, peer string, inbox *checkpoint.Inbox) error {
	held, err := inbox.Held()
	if err != nil {
		return err
	}

	for len(held) <= heldFilesMax {
		files, failure := n.receiveViews(ctx, peer, inbox, held)
		if failure == nil && len(files) > 0 {
			n.viewsCopies.received.Store(true)
			n.Log.Info("copied the views", "from", peer, "bytes", checkpoint.TotalBytes(files))
		}

		if failure == nil {
			return nil
		}

		before := len(held)
		if held, err = inbox.Held(); err != nil || len(held) <= before {
			return fmt.Errorf("views of node %s: %w", peer, errors.Join(failure, err))
		}
	}

	return fmt.Errorf("a copy of more than %d files cannot be resumed", heldFilesMax)
}

func (n *Node) receiveViews(ctx context.Context, peer string, inbox *checkpoint.Inbox, held []string) (files []checkpoint.File, err error) {
	request := []byte(strings.Join(held, " "))
	fetch := func(w io.Writer) error { return n.fetchUnlessSilent(ctx, peer, core.RPCViews, request, w) }

	err = pipe(fetch, func(r io.Reader) (err error) {
		files, err = inbox.Receive(r)
		return err
	})

	return files, err
}

// sendViews serves receiveViews. The request lists the files that the peer holds.
func (n *Node) sendViews(ctx context.Context, peer string, request []byte, w io.Writer) error {
	copied, err := n.checkpointViews()
	if err != nil {
		return err
	}
	defer n.releaseViews(copied)

	if len(copied.Files) > 0 && !n.Views.ViewsBuilt() {
		return errors.New("its views are being built")
	}

	w, done := n.Host.Slowly(ctx, peer, "the views", w)
	defer done()

	return copied.Send(w, strings.Fields(string(request)))
}
