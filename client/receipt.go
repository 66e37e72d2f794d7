package client

import "context"

// Receipt is what is known of a call beyond its result: evidence, for those who record what a
// program did.
type Receipt struct {
	Session SessionID // that the call belonged to when it was answered, or else begun
	Zxid    Zxid      // of the answer: of the change, or of the state that was read; 0: none came
	Xid     int32     // of the request, or of its last try
	Tries   int       // how often it was sent; 0: it was not, and never will be
}

type receiptKey struct{}

// WithReceipt returns a context whose calls write their receipt, each over that of the one
// before it.
func WithReceipt(ctx context.Context) (context.Context, *Receipt) {
	r := &Receipt{}
	return context.WithValue(ctx, receiptKey{}, r), r
}

// ReceiptOf returns the receipt that a call with this context must fill in, or nil. It is for implementations of Client.
func ReceiptOf(ctx context.Context) *Receipt {
	r, _ := ctx.Value(receiptKey{}).(*Receipt)
	return r
}
