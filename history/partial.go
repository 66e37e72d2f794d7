package history

// PartialMessage is a write to a connection of which only the first bytes arrived before the connection broke.
type PartialMessage struct {
	From    int `json:"from"` // processes, numbered as in Link
	To      int `json:"to"`
	Arrived int `json:"arrived"` // 0 < Arrived < Size
	Size    int `json:"size"`
}
