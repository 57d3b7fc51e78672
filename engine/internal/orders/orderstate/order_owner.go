package orderstate

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// OtherOwner returns the customer whose erasure must cover copies of the order's lines and metadata. It
// returns zero if the copy's own customer provides that.
func (svc *Service) OtherOwner(o *ShopOrder, customer coupon.ID) (coupon.ID, error) {
	owner, err := svc.owner(o)

	isCovered := owner == coupon.ID{} || customer != coupon.ID{} && svc.domain.IsSameCustomer(customer, owner)
	if err != nil || isCovered {
		return coupon.ID{}, err
	}

	return owner, nil
}

// owner returns the customer to whom the strings of the order's lines and metadata belong, or zero.
func (svc *Service) owner(o *ShopOrder) (coupon.ID, error) {
	if o.Sale != nil {
		return cmp.Or(o.Sale.Customer, domain.OwnerOfCopies(o.Sale), o.Customer()), nil
	}

	if len(o.Redemptions) == 0 {
		return coupon.ID{}, nil
	}

	basis, err := svc.basis(o)
	if err != nil {
		return coupon.ID{}, err
	}

	return cmp.Or(domain.OwnerOfCopies(&basis.Rec), basis.Rec.Customer, o.Customer()), nil
}
