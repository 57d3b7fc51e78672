package bench

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

// Leftover describes the data that a benchmark left on a server.
type Leftover struct {
	// Name is the prefix of its campaign and customer names.
	Name      string `json:"name"`
	Campaigns int    `json:"campaigns"`
	Codes     int64  `json:"codes"`
	Customers int    `json:"customers"`
	// CatalogObjects counts the retailer's products, collections, rules and segment.
	CatalogObjects int `json:"catalog_objects,omitempty"`
	// Redemptions includes rollbacks. They cannot be deleted.
	Redemptions int64 `json:"redemptions"`
	// Owed is the outstanding gift card liability, in minor units by currency.
	Owed map[string]int64 `json:"owed,omitempty"`
	// Delete is the command that deletes it.
	Delete string `json:"delete,omitempty"`

	campaignIDs, customerIDs []string
	inventory                *retailer.Inventory // nil without a retailer
}

// nameForm rejects partial names, which could delete unrelated data.
var nameForm = regexp.MustCompile(`^b[0-9a-f]{8}$`)

// FindLeftover finds the data left by the named benchmark.
func FindLeftover(ctx context.Context, c *client.Client, name string) (*Leftover, error) {
	if !nameForm.MatchString(name) {
		return nil, fmt.Errorf("%q is not a benchmark name such as %s", name, Name(1))
	}

	inventory, err := retailer.FindInventory(ctx, c, name+"-")
	if err != nil {
		return nil, err
	}

	l := &Leftover{Name: name, inventory: inventory}
	if inventory != nil {
		l.CatalogObjects = inventory.Len()
	}

	first, err := l.findCampaigns(ctx, c)
	if err != nil || l.Campaigns == 0 {
		return l, err
	}
	return l, l.findCustomers(ctx, c, first)
}

func newestFirst(cursor string) client.Page {
	return client.Page{Limit: listPageSize, Order: "-created_at", Cursor: cursor}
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
				if err := l.addCampaign(ctx, c, found); err != nil {
					return 0, fmt.Errorf("campaign %s: %w", found.Name, err)
				}
			}
		}
		cursor, more = list.NextCursor, list.HasMore
	}
	return first, nil
}

func (l *Leftover) addCampaign(ctx context.Context, c *client.Client, found *wire.Campaign) error {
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
	liability, err := c.Liability(ctx, client.LiabilityQuery{Campaign: found.ID})
	if err != nil {
		return err
	}
	for _, sum := range liability.Data {
		if l.Owed == nil {
			l.Owed = map[string]int64{}
		}
		l.Owed[sum.Currency] += sum.Closing
	}
	return nil
}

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

// Deletions run concurrently because each waits for a sync.
const deleters = 32

// Remove deletes the customers, campaigns, codes and catalog objects. Customers go before campaigns
// because FindLeftover uses the campaigns' creation time to find them.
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

	if err := l.removeCampaigns(ctx, c); err != nil || l.inventory == nil {
		return err
	}

	return l.inventory.Remove(ctx, c)
}

func (l *Leftover) removeCampaigns(ctx context.Context, c *client.Client) error {
	return shopload.InParallel(len(l.campaignIDs), func(i int) error {
		id := l.campaignIDs[i]
		job, err := c.DeleteCampaign(ctx, id, client.Force())
		if err == nil {
			_, err = c.Wait(ctx, job.AsyncActionID, nil)
		}
		if err != nil {
			return fmt.Errorf("delete campaign %s: %w", id, err)
		}
		return nil
	})
}
