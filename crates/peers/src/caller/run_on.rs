//! Lets a call run on when its caller has stopped waiting.
//!
//! Dropping the call would close its connection, or break off its handshake. The next call would begin a new one, so a replica that
//! is slow would get more work, and one that is far away might never be reached.

use futures::future::BoxFuture;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use tokio::runtime::Handle;

/// A future that becomes a task if it is dropped before its end. It needs a timeout of its own.
pub(super) struct RunOn<T: Send + 'static>(Option<BoxFuture<'static, T>>);

impl<T: Send + 'static> RunOn<T> {
    pub(super) fn new(call: impl Future<Output = T> + Send + 'static) -> Self {
        Self(Some(Box::pin(call)))
    }
}

impl<T: Send + 'static> Future for RunOn<T> {
    type Output = T;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<T> {
        let output = ready!(self.0.as_mut().expect("a future isn't polled after its end").as_mut().poll(context));
        self.0 = None;
        Poll::Ready(output)
    }
}

impl<T: Send + 'static> Drop for RunOn<T> {
    fn drop(&mut self) {
        if let Some(call) = self.0.take()
            && let Ok(runtime) = Handle::try_current()
        {
            runtime.spawn(call);
        }
    }
}
