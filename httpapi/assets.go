package httpapi

// getAsset handles GET /assets/{assetId}, a code's image. Browsers and email clients have no API
// key, so the ID is signed.
func getAsset(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	image, contentType, err := x.server.engine.Render.Picture(id)
	if err != nil {
		return err
	}
	x.http.Response.Header.SetContentType(contentType)
	x.http.Response.SetBodyRaw(image)
	return nil
}
