package offers

import (
	"crypto/subtle"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/codeimage"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Browsers and email clients load a code's QR code and barcode without an API key, so the URL is
// signed:
//
//	assets/{qr|barcode}_{voucher ID without prefix}_{32-character signature}.{png|svg}

const (
	pictureQR      = "qr_"
	pictureBarcode = "barcode_"
)

// showVoucher extends RenderVoucher for responses about the voucher itself.
func (e *Offers) showVoucher(v catalog.View, code *shard.CodeView) *wire.Voucher {
	out := e.RenderVoucher(v, code)
	if out.ID == "" || out.Deleted {
		return out
	}
	e.ShowPast(out, code, usersShownMax)
	out.Categories = CategoriesOf(v, code.Project, out.Category)
	if e.pinWaits(code) {
		out.PINWaitUntil = wire.Time(code.PINWait)
	}
	e.ShowAsMade(v, code, out)
	if c := v.Campaign(code.Campaign); c != nil && DefaultsOf(v.Project(c.Project)).TheirShapes {
		out.ValidationAssignment = withOwn(out.ValidationAssignment, renderAssignments(v, c))
	}
	return out
}

// ShowAsMade adds a code's image URLs and formats an inherited discount like its campaign's.
func (e *Offers) ShowAsMade(v catalog.View, code *shard.CodeView, out *wire.Voucher) {
	if out.ID == "" || out.Deleted {
		return
	}
	if code.Mask&shard.SpecDiscount == 0 {
		withoutUnsaid(v.Campaign(code.Campaign), out.Discount)
	}
	name := strings.TrimPrefix(out.ID, coupon.PrefixVoucher) + "_" + e.pictureSignature(out.ID)
	out.Assets = &wire.VoucherAssets{QR: e.asset(pictureQR + name)}
	if codeimage.HasBarcode(out.Code) {
		out.Assets.Barcode = e.asset(pictureBarcode + name)
	}
}

func (e *Offers) asset(id string) *wire.Asset {
	return &wire.Asset{ID: id, URL: e.AddressOf("/assets/" + id + ".png")}
}

func (e *Offers) pictureSignature(voucher string) string {
	h := e.core.Secret.ImageHash([]byte(voucher))
	return fmt.Sprintf("%016x%016x", h.Hi, h.Lo)
}

// Picture renders a code image by asset ID, with an optional .png or .svg suffix.
func (e *Offers) Picture(id string) (image []byte, contentType string, err error) {
	var c core.Call
	name, svg := strings.CutSuffix(id, ".svg")
	name = strings.TrimSuffix(name, ".png")
	draw := codeimage.QR
	rest, isQR := strings.CutPrefix(name, pictureQR)
	if !isQR {
		draw = codeimage.Barcode
		rest, _ = strings.CutPrefix(name, pictureBarcode)
	}
	voucher, signature, _ := strings.Cut(rest, "_")
	voucher = coupon.PrefixVoucher + voucher
	place, ok := e.core.Secret.ParseID(coupon.PrefixVoucher, voucher)
	if !ok || subtle.ConstantTimeCompare([]byte(signature), []byte(e.pictureSignature(voucher))) == 0 || !isQR && !strings.HasPrefix(name, pictureBarcode) {
		return nil, "", core.Missing(&c, "asset", id)
	}
	var l shard.Look
	if ref := e.Place(new(catalog.Project), place); ref.Known {
		ref.Group.State.Look(&ref.Query, &l) // in any project
	}
	if !l.View.Found || e.Gone(&l.View) || !isQR && !codeimage.HasBarcode(string(l.View.Code)) {
		return nil, "", core.Missing(&c, "asset", id)
	}
	drawn, err := draw(string(l.View.Code))
	if err != nil {
		return nil, "", err
	}
	if svg {
		return drawn.SVG(), "image/svg+xml", nil
	}
	image, err = drawn.PNG()
	return image, "image/png", err
}
