class MyCount implements MessageCount {
    public int perAddition() {
        // A read and a write, each with a request and a response.
        return 4;
    }
}
