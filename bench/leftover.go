package bench

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// Leftover is what a measurement has left on a server.
type Leftover struct {
	// Name begins the names of its campaigns and customers (Name).
	Name      string `json:"name"`
	Campaigns int    `json:"campaigns"`
	Codes     int64  `json:"codes"`
	Customers int    `json:"customers"`
	// Redemptions are those of its campaigns, with the rollbacks. Nothing deletes them.
	Redemptions int64 `json:"redemptions"`
	// Owed is what its gift cards hold, in minor units by currency.
	Owed map[string]int64 `json:"owed,omitempty"`
	// Delete is the command that deletes it.
	Delete string `json:"delete,omitempty"`

	campaignIDs, customerIDs []string
}

// nameForm is that of Name: a part of one would delete what others have left, and more.
var nameForm = regexp.MustCompile(`^b[0-9a-f]{8}$`)

// FindLeftover asks a server what the measurement of a name has left there.
func FindLeftover(ctx context.Context, c *client.Client, name string) (*Leftover, error) {
	if !nameForm.MatchString(name) {
		return nil, fmt.Errorf("%q is not a benchmark name such as %s", name, Name(1))
	}
	l := &Leftover{Name: name}
	first, err := l.findCampaigns(ctx, c)
	if err != nil || l.Campaigns == 0 {
		return l, err
	}
	return l, l.findCustomers(ctx, c, first)
}

// newestFirst are the largest pages of a list.
func newestFirst(cursor string) client.Page {
	return client.Page{Limit: listPage, Order: "-created_at", Cursor: cursor}
}

// findCampaigns returns when the first campaign was made.
func (l *Leftover) findCampaigns(ctx context.Context, c *client.Client) (first wire.Time, err error) {
	for cursor, more := "", true; more; {
		list, err := c.Campaigns(ctx, client.CampaignQuery{Page: newestFirst(cursor)})
		if err != nil {
			return 0, fmt.Errorf("list campaigns: %w", err)
		}
		for i := range list.Data {
			if found := &list.Data[i]; strings.HasPrefix(found.Name, l.Name+"-") {
				first = found.CreatedAt
				if err := l.take(ctx, c, found); err != nil {
					return 0, fmt.Errorf("campaign %s: %w", found.Name, err)
				}
			}
		}
		cursor, more = list.NextCursor, list.HasMore
	}
	return first, nil
}

// take counts a campaign and what it has.
func (l *Leftover) take(ctx context.Context, c *client.Client, found *wire.Campaign) error {
	l.Campaigns++
	l.Codes += found.VouchersCount
	l.campaignIDs = append(l.campaignIDs, found.ID)
	uses, err := c.Redemptions(ctx, client.RedemptionQuery{Page: client.Page{Limit: 1}, Campaign: found.ID})
	if err != nil {
		return err
	}
	l.Redemptions += uses.Total
	if found.CampaignType != wire.CampaignGiftVouchers {
		return nil
	}
	owed, err := c.Liability(ctx, client.LiabilityQuery{Campaign: found.ID})
	if err != nil {
		return err
	}
	for _, sum := range owed.Data {
		if l.Owed == nil {
			l.Owed = map[string]int64{}
		}
		l.Owed[sum.Currency] += sum.Closing
	}
	return nil
}

// findCustomers looks for them among all who are not older than the first campaign.
func (l *Leftover) findCustomers(ctx context.Context, c *client.Client, since wire.Time) error {
	for cursor, more := "", true; more; {
		list, err := c.Customers(ctx, client.CustomerQuery{Page: newestFirst(cursor)})
		if err != nil {
			return fmt.Errorf("list customers: %w", err)
		}
		cursor, more = list.NextCursor, list.HasMore
		for i := range list.Data {
			if found := &list.Data[i]; strings.HasPrefix(found.SourceID, l.Name+"-") {
				l.Customers++
				l.customerIDs = append(l.customerIDs, found.ID)
			}
			more = more && list.Data[i].CreatedAt >= since
		}
	}
	return nil
}

// deleters delete customers at once: each waits for the disk.
const deleters = 32

// Remove deletes the customers, and the campaigns with their codes and what these hold.
// Campaigns go last: the customers are found by their time.
func (l *Leftover) Remove(ctx context.Context, c *client.Client) error {
	next := make(chan string)
	failed := make([]error, deleters)
	var all sync.WaitGroup
	for i := range deleters {
		all.Go(func() {
			for id := range next {
				if err := c.DeleteCustomer(ctx, id); err != nil && !client.IsNotFound(err) && failed[i] == nil {
					failed[i] = fmt.Errorf("delete customer %s: %w", id, err)
				}
			}
		})
	}
	for _, id := range l.customerIDs {
		next <- id
	}
	close(next)
	all.Wait()
	if err := errors.Join(failed...); err != nil {
		return err
	}
	for _, id := range l.campaignIDs {
		job, err := c.DeleteCampaign(ctx, id)
		if err == nil {
			_, err = c.Wait(ctx, job.AsyncActionID, nil)
		}
		if err != nil {
			return fmt.Errorf("delete campaign %s: %w", id, err)
		}
	}
	return nil
}
