package core

import (
	"context"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
)

// What goes to servers of others, such as mails and events, waits in the catalog, and is tried again for a while.

const (
	// SendGrace is for what is on its way when this node stops to lead, or ends.
	SendGrace = 5 * time.Second
	// SentWrite bounds the writing down of what became of it: what fails is tried again.
	SentWrite = 10 * time.Second
	// sendPauseFirst is tripled with each try, up to sendPauseMost.
	sendPauseFirst = 5 * time.Second
	sendPauseMost  = time.Hour
	// sendErrorBytesMax is enough for what such a server says.
	sendErrorBytesMax = 500
)

// Letter is a mail that follows from something that the server has done.
type Letter struct {
	To, Template, Language string
	Values                 map[string]string
	// Customer is whose texts it has: it ends when she is erased.
	Customer coupon.ID
}

// SendPause follows a number of tries.
func SendPause(tries int) time.Duration {
	pause := sendPauseFirst
	for ; tries > 1 && pause < sendPauseMost; tries-- {
		pause *= 3
	}
	return min(pause, sendPauseMost)
}

// SendError is what is kept of the words of such a server.
func SendError(text string) string {
	if len(text) > sendErrorBytesMax {
		text = text[:sendErrorBytesMax]
	}
	return strings.ToValidUTF8(text, "")
}

// ChangeSent does not ask whether this node is leaving, or short of disk: what was sent and stays would be
// sent again.
func (e *Core) ChangeSent(ctx context.Context, body catalog.Body) error {
	ctx, cancel := context.WithTimeout(ctx, SentWrite)
	defer cancel()
	_, err := e.Change(ctx, catalog.Header{NotAfter: e.NotAfter()}, body)
	return err
}

// WarnSeldom logs a line of a sort now and then.
func (e *Core) WarnSeldom(sort, text string, args ...any) {
	if _, due := e.Seldom.Due(sort, time.Now()); due {
		e.Log.Warn(text, args...)
	}
}
