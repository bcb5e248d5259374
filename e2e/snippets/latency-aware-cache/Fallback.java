import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.redis.ArrayRedisMessage;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.RedisBulkStringAggregator;
import io.netty.handler.codec.redis.RedisDecoder;
import io.netty.handler.codec.redis.RedisEncoder;
import io.netty.handler.codec.redis.RedisMessage;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

class Fallback {
  static final HttpClient http = HttpClient.newHttpClient();
  static final Redis redis = new Redis(URI.create(System.getenv("REDIS_URL")));
  static final Cache<String, String> local =
      CacheBuilder.newBuilder().maximumSize(10_000).expireAfterWrite(30, SECONDS).build();
  static final Semaphore queries = new Semaphore(3);

  static class Busy extends Exception {}

  /** Limitation: Debian has neither Jedis nor Lettuce, so this sends GET with Netty's Redis codec. It never reconnects. */
  static class Redis extends SimpleChannelInboundHandler<RedisMessage> {
    /** Redis replies in the order of the requests. Only the channel's own thread uses this. */
    private final Queue<CompletableFuture<String>> waiting = new ArrayDeque<>();
    private final Channel channel;

    Redis(URI url) {
      var client = new Bootstrap().group(new NioEventLoopGroup(1)).channel(NioSocketChannel.class).handler(this);
      channel = client.connect(url.getHost(), url.getPort()).syncUninterruptibly().channel();
      channel.pipeline().addFirst(new RedisDecoder(), new RedisBulkStringAggregator(), new RedisEncoder());
    }

    CompletableFuture<String> get(String key) {
      var reply = new CompletableFuture<String>();
      channel.eventLoop().execute(() -> {
        waiting.add(reply);
        channel.writeAndFlush(new ArrayRedisMessage(List.of(bulk("GET"), bulk(key))));
      });
      return reply;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, RedisMessage message) {
      var reply = waiting.remove();
      if (message instanceof FullBulkStringRedisMessage value)
        reply.complete(value.isNull() ? null : value.content().toString(UTF_8));
      else reply.completeExceptionally(new IllegalStateException(message.toString()));
    }

    private static RedisMessage bulk(String text) {
      return new FullBulkStringRedisMessage(Unpooled.copiedBuffer(text, UTF_8));
    }
  }

  static String fromDatabase(String item, Duration timeout) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(System.getenv("SERVICE_URL") + "/" + item));
    var answer = http.send(request.timeout(timeout).build(), BodyHandlers.ofString());
    if (answer.statusCode() != 200) throw new IllegalStateException("HTTP " + answer.statusCode());
    return answer.body();
  }

  static String price(String item) throws Exception {
    // region
    var found = local.getIfPresent(item);
    if (found != null) return found;
    found = redis.get(item).orTimeout(100, MILLISECONDS)
        .exceptionally(error -> null).join();
    if (found == null) {
      if (!queries.tryAcquire()) throw new Busy(); // no queue
      try {
        // Without a timeout, three hung queries block all.
        found = fromDatabase(item, Duration.ofSeconds(5));
      } finally {
        queries.release();
      }
    }
    local.put(item, found); // from Redis or the database
    return found;
    // endregion
  }
}
