class MyCount implements MessageCount {
    public int perAddition() {
        return 4;
    }
}
