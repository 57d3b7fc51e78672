package httpapi

// Endpoint describes a route.
//
// Deprecated: Use Operations.
type Endpoint struct {
	Method, Path, Name, Access string
}

// Endpoints lists the routes that are served.
//
// Deprecated: Use Operations.
func Endpoints() []Endpoint {
	names := map[access]string{
		accessPublic: "public", accessToken: "token", accessRead: "read", accessChange: "change",
		accessAdmin: "admin", accessClient: "client", accessStaff: "staff", accessCustomer: "customer",
	}
	var all []Endpoint
	for _, r := range routes() {
		all = append(all, Endpoint{Method: r.method, Path: r.path, Name: r.name, Access: names[r.access]})
	}
	return all
}
