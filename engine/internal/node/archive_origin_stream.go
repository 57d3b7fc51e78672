package node

import (
	"errors"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/internal/storage/archive"
)

// backupSource opens segments for one round of a backup, on one goroutine. It streams those that are still in
// the origin: the placement cannot make room for them on the disk until the backup has the others.
type backupSource struct {
	node *Node
	// originErr spares the round's other segments the retries of an unreachable origin.
	originErr error
}

func (b *backupSource) open(s archiveSegment) (io.ReadCloser, error) {
	r, info := b.node.remote, s.info()

	origin := r.origin.Load()
	if origin == nil || !info.Remote || r.isInLocation(&info) {
		return b.node.openForBackup(s)
	}

	if b.originErr != nil {
		return nil, b.originErr
	}

	var file io.ReadCloser

	restored, err := origin.open(b.node.Running, b.node.Settings.FS, s.shard)
	if err == nil {
		file, err = restored.openSegment(info)
	}
	if err != nil {
		b.originErr = origin.unavailable(s.name, err)

		return nil, b.originErr
	}

	return origin.stream(file, &info), nil
}

// unavailable does not wrap the cause, which would look like damage to this node's archive.
func (o *archiveOrigin) unavailable(segment string, cause error) error {
	return fmt.Errorf("%w: segment %s cannot be read from the restored backup %s: %s", archive.ErrUnavailable, segment, o.From, cause.Error())
}

// stream verifies a segment's file while it is read. A reader gets io.EOF only if the file is intact.
func (o *archiveOrigin) stream(file io.ReadCloser, s *archive.Info) io.ReadCloser {
	reader, writer := io.Pipe()
	closed := make(chan error, 1)

	go func() {
		err := copySegment(writer, file, s)
		if err != nil {
			err = o.unavailable(s.Name, err)
		}

		writer.CloseWithError(err)
		closed <- file.Close()
	}()

	return &segmentPipe{reader, closed}
}

func copySegment(to io.Writer, file io.Reader, s *archive.Info) error {
	content := &io.LimitedReader{R: io.TeeReader(file, to), N: s.Bytes + 1}

	digest, err := archive.ReadSegment(s.Name, content, nil)
	if err == nil {
		_, err = io.Copy(io.Discard, content)
	}
	if err != nil {
		return err
	}

	if hasItsSize := content.N == 1; digest != s.Digest || !hasItsSize {
		return errors.New("it differs from its index")
	}

	return nil
}

// segmentPipe waits for its writer when it is closed.
type segmentPipe struct {
	*io.PipeReader
	closed <-chan error
}

func (p *segmentPipe) Close() error { return errors.Join(p.PipeReader.Close(), <-p.closed) }
