package httpapi

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"
	"mime"
	"mime/multipart"
	"strings"
	"sync"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// importInto imports codes into the campaign in the path, or without one as standalone codes.
func importInto(format string) handler {
	return func(x *exchange) error {
		id, err := x.idParam()
		if err != nil {
			return err
		}
		return importAs(x, id, format)
	}
}

func importAs(x *exchange, campaign string, format string) error {
	q := x.query()
	req := &engine.ImportRequest{Campaign: campaign, Format: format, DryRun: x.dry, ImportHints: wire.ImportHints{
		From: q.text("from"), Answers: q.text("answers"), Amounts: q.oneOf("amounts", wire.AmountsMajor, wire.AmountsMinor),
		Dates: q.oneOf("dates", wire.DatesDMY, wire.DatesMDY, wire.DatesYMD)}}
	req.Drop, req.Skip = splitNames(q.text("drop")), splitNames(q.text("skip"))
	req.Fix, req.Map = q.texts("fix"), q.texts("map")
	req.KeepFreeShipping = q.oneOf("keep_free_shipping", "true", "false") == "true"
	req.KeepSaleExclusion = q.oneOf("keep_sale_exclusion", "true", "false") == "true"
	if q.err != nil {
		return q.err
	}
	hints := &req.ImportHints
	req.ByJob = !hints.KeepFreeShipping && !hints.KeepSaleExclusion && hints.From+hints.Amounts+hints.Dates+hints.Answers == "" && len(hints.Drop)+len(hints.Skip)+len(hints.Fix)+len(hints.Map) == 0
	return x.importFile(req)
}

// importFile imports the upload and responds with the job or dry-run report.
func (x *exchange) importFile(req *engine.ImportRequest) error {
	var job *wire.Accepted
	var report *wire.ImportReport
	err := x.readUpload(func(file io.Reader) (err error) {
		if req.Name = x.fileName; x.campaignPart != nil {
			if req.Campaign != "" {
				return rejectField(wire.KeyInvalidPayload, "campaign", "The path already specifies the campaign")
			}
			if req.Create, err = decodeJSON[wire.CampaignCreate, wire.Campaign](x, x.campaignPart); err != nil {
				return err
			}
		}
		job, report, err = x.server.calls.importFile(x.ctx, x.call, req, file)
		return err
	})
	switch {
	case err != nil:
		return err
	case req.DryRun:
		return x.json(report)
	}
	return x.respond(job, nil)
}

func splitNames(list string) (names []string) {
	for name := range strings.SplitSeq(list, ",") {
		if name = strings.TrimSpace(name); name != "" {
			names = append(names, name)
		}
	}
	return names
}

func (x *exchange) receive(take func(file io.Reader) (*wire.Accepted, error)) error {
	var job *wire.Accepted
	err := x.readUpload(func(file io.Reader) (err error) {
		job, err = take(file)
		return err
	})
	return x.respond(job, err)
}

// readUpload streams the upload to take without buffering it.
func (x *exchange) readUpload(take func(file io.Reader) error) error {
	up := &upload{
		in: x.http.RequestBodyStream(), limit: x.server.limits.UploadBytes, left: x.server.limits.UploadBytes,
		missing: max(x.http.Request.Header.ContentLength(), 0),
		extend: func() error {
			return x.http.SetReadDeadline(time.Now().Add(x.server.limits.StallTimeout))
		},
	}
	if up.in == nil || emptyBody(&x.http.Request.Header) {
		return reject(wire.KeyInvalidPayload, "There is no file in the request")
	}
	if int64(up.missing) > up.left {
		return tooLarge(int(up.left))
	}
	file, err := x.file(up)
	if err != nil {
		return up.reason(x.http, err)
	}
	// Uploads can outlast RequestTimeout and are limited by StallTimeout instead.
	err = take(file)
	x.received, x.bodyDone = up.taken, up.broken()
	if err != nil {
		return up.reason(x.http, err)
	}
	return nil
}

// file returns the raw body or the multipart "file" part. An optional "campaign" part must precede
// it.
func (x *exchange) file(body *upload) (io.Reader, error) {
	media, err := x.contentType()
	if err != nil {
		return nil, err
	}
	if media != "multipart/form-data" {
		return body, nil
	}
	in := bufio.NewReaderSize(body, 4<<10)
	boundary, err := formBoundary(&x.http.Request.Header, in)
	if err != nil {
		return nil, err
	}
	form := multipart.NewReader(in, boundary)
	for range multipartPartsMax {
		part, err := form.NextRawPart()
		if err == io.EOF {
			break
		}
		if err != nil {
			return nil, formError(err)
		}
		if err := x.checkDryPart(part); err != nil {
			return nil, err
		}
		switch part.FormName() {
		case "file":
			x.fileName = part.FileName()
			return &formFile{part, body, sync.OnceValue(func() error { return x.checkTrailingParts(form) })}, nil
		case "campaign": // destination of the imported codes
			if x.campaignPart, err = io.ReadAll(io.LimitReader(part, campaignPartBytesMax+1)); err != nil {
				return nil, formError(err)
			}
			if len(x.campaignPart) > campaignPartBytesMax {
				return nil, tooLarge(campaignPartBytesMax)
			}
		}
	}
	return nil, rejectField(wire.KeyInvalidPayload, "file", "The form has no part named file")
}

// campaignPartBytesMax is enough for any campaign that the engine takes.
const campaignPartBytesMax = 64 << 10

// formBoundary returns the boundary that the header names. The JavaScript SDK sends
// multipart/form-data without one; then the boundary is the first line of the body.
func formBoundary(h *fasthttp.RequestHeader, in *bufio.Reader) (string, error) {
	if _, params, err := mime.ParseMediaType(string(h.ContentType())); err == nil && params["boundary"] != "" {
		return params["boundary"], nil
	}
	const boundaryBytesMax = 70 // RFC 2046, 5.1.1
	head, err := in.Peek(len("--") + boundaryBytesMax + len("\r\n"))
	if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		return "", err
	}
	line, _, found := bytes.Cut(head, []byte("\r\n"))
	boundary, dashed := bytes.CutPrefix(line, []byte("--"))
	if !found || !dashed || len(boundary) == 0 {
		return "", formError(nil)
	}
	return string(boundary), nil
}

// formError passes connection errors through and reports the rest as a malformed form.
func formError(err error) error {
	var failed *uploadError
	if errors.As(err, &failed) {
		return err
	}
	return reject(wire.KeyInvalidPayload, "The multipart form cannot be read")
}

// formFile is the multipart file. It records errors on the upload so that they survive the engine's
// wrapping.
type formFile struct {
	part io.Reader
	up   *upload
	// checkRest runs at the end of the file, before the engine can commit to it.
	checkRest func() error
}

// Size approximates the file size by that of the form.
func (f *formFile) Size() int64 { return f.up.Size() }

func (f *formFile) Read(p []byte) (int, error) {
	n, err := f.part.Read(p)
	if err == io.EOF {
		err = cmp.Or(f.checkRest(), err)
	}
	if err != nil && err != io.EOF && f.up.err == nil {
		err = f.up.failed(err)
	}
	return n, err
}

// upload is a streamed body that, unlike fasthttp, detects truncation (H6).
type upload struct {
	in      io.Reader
	limit   int64
	left    int64 // bytes remaining under limit
	missing int   // unread bytes of Content-Length; 0 if unknown
	taken   int
	extend  func() error // gives the client another StallTimeout
	err     error        // first error other than a clean EOF
}

// uploadError marks an error of the client's connection, so that it is recognised after the
// engine has wrapped it.
type uploadError struct{ cause error }

func (e *uploadError) Error() string { return "upload: " + e.cause.Error() }
func (e *uploadError) Unwrap() error { return e.cause }

// Size is how many announced bytes have not arrived yet; 0 when no length was announced.
func (u *upload) Size() int64 { return int64(u.missing) }

func (u *upload) Read(p []byte) (int, error) {
	if u.err != nil {
		return 0, u.err
	}
	if err := u.extend(); err != nil {
		return 0, u.failed(err)
	}
	n, err := u.in.Read(p)
	u.taken += n
	u.left -= int64(n)
	announced := u.missing > 0
	if announced {
		u.missing -= n
	}
	switch {
	case u.left < 0:
		return 0, u.failed(tooLarge(int(u.limit)))
	case err == io.EOF && announced && u.missing > 0:
		return n, u.failed(io.ErrUnexpectedEOF)
	case err != nil && err != io.EOF:
		return n, u.failed(err)
	}
	return n, err
}

func (u *upload) failed(err error) error {
	u.err = &uploadError{err}
	return u.err
}

// broken reports that the connection failed, so that nothing more will arrive.
func (u *upload) broken() bool { return u.err != nil && u.left >= 0 }

// reason prefers the upload's own error to err, and closes a broken connection without draining it.
func (u *upload) reason(ctx *fasthttp.RequestCtx, err error) error {
	if u.err == nil {
		return err
	}
	if u.broken() {
		ctx.SetConnectionClose()
	}
	return bodyError(errors.Unwrap(u.err))
}
