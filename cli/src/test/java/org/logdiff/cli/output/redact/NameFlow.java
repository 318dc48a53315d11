package org.logdiff.cli.output.redact;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;

/**
 * Follows strings through the sources, and finds where a private name enters a sentence of a
 * report. The nodes of its graph are variables, fields and the results of methods, and a collection
 * counts as its elements. Visiting an expression returns the nodes that its text comes from.
 */
final class NameFlow extends TreePathScanner<List<Object>, Void> {

  /** The text of these types is private. */
  private static final Pattern PRIVATE_TYPES =
      Pattern.compile("Path|File|TopicPartition|InetSocketAddress|Node|Throwable|.*Exception");

  /** So is a string of such a name, because Kafka's records are read as plain strings. */
  private static final Pattern PRIVATE_STRINGS =
      Pattern.compile(
          "(topic|topicName|topicGlob|partition|group|groupId|transactionalId|host|hostName|address|clientId)s?");

  /** So is any text that is read from a file. */
  private static final Pattern READS =
      Pattern.compile(
          "String.<init>|CharsetDecoder.decode|Properties.getProperty|BufferedReader.(readLine|lines)|JsonNode.(asText|textValue)|Files.read.*");

  private static final Set<String> TEXT =
      Set.of("String", "CharSequence", "StringBuilder", "StringJoiner", "CharBuffer", "Object");
  private static final Set<String> TO_TEXT =
      Set.of("formatted", "format", "valueOf", "append", "toString");
  private static final Pattern STORES =
      Pattern.compile("add.*|put.*|append|set|merge|compute.*|accept");
  private static final Pattern LOOKS_UP =
      Pattern.compile("get|remove|filter|sorted|min|max|orElseThrow");
  private static final Pattern MAPS = Pattern.compile("map|flatMap|mapToObj");

  private enum Origin {
    NAME,
    WORDS
  }

  /** An expression that becomes part of a sentence. */
  record Use(CompilationUnitTree file, Tree expression, String type) {}

  private final Trees trees;
  private final Predicate<String> isSentence;
  private final Predicate<String> hides;
  private final Set<Element> withSource = new HashSet<>();
  private final Map<Object, Set<Object>> targets = new HashMap<>();
  private final Map<Object, Set<Object>> origins = new HashMap<>();
  private final Set<Element> printedRecords = new HashSet<>();
  private final Set<Object> sentences = new HashSet<>();
  private final Deque<Object> returnsTo = new ArrayDeque<>();

  /** What the call that is being visited passes to a lambda or a method reference. */
  private List<Object> passed = List.of();

  /**
   * @param isSentence whether a field, as in {@code Finding.summary}, or a parameter, as in {@code
   *     Notes.add.why}, is shown as it is
   * @param hides whether the result of a method, as in {@code Names.path}, may be shown
   */
  NameFlow(JavacTask task, Predicate<String> isSentence, Predicate<String> hides)
      throws IOException {
    this.trees = Trees.instance(task);
    this.isSentence = isSentence;
    this.hides = hides;
    Iterable<? extends CompilationUnitTree> files = task.parse();
    task.analyze().forEach(withSource::add);
    files.forEach(file -> scan(new TreePath(file), null));
  }

  /** Each with its file and line, and the way on which the name gets there. */
  List<String> leaks() {
    Map<Object, Object> named =
        reached(List.of(Origin.NAME), targets, node -> !(node instanceof Use));
    Map<Object, Object> shown = reached(sentences, origins, node -> true);
    List<String> leaks = new ArrayList<>();
    for (Object node : named.keySet()) {
      if (node instanceof Use use && shown.containsKey(use)) {
        long position = trees.getSourcePositions().getStartPosition(use.file(), use.expression());
        leaks.add(
            "%s:%d: %s, from %s, to %s"
                .formatted(
                    use.file().getSourceFile().getName(),
                    use.file().getLineMap().getLineNumber(position),
                    use.expression(),
                    way(use, named),
                    way(use, shown)));
      }
    }
    return leaks.stream().sorted().toList();
  }

  private static List<String> way(Object from, Map<Object, Object> steps) {
    List<String> way = new ArrayList<>();
    for (Object node = from; node != null; node = steps.get(node)) {
      if (node instanceof Element element) {
        way.add(name(element));
      }
    }
    return way.stream().distinct().toList();
  }

  /** The nodes that can be reached, each with the node before it. */
  private static Map<Object, Object> reached(
      Collection<Object> starts, Map<Object, Set<Object>> edges, Predicate<Object> goesOn) {
    Map<Object, Object> reached = new HashMap<>();
    starts.forEach(start -> reached.put(start, null));
    for (Deque<Object> open = new ArrayDeque<>(starts); !open.isEmpty(); ) {
      Object node = open.remove();
      for (Object next : edges.getOrDefault(node, Set.of())) {
        if (goesOn.test(node) && !reached.containsKey(next)) {
          reached.put(next, node);
          open.add(next);
        }
      }
    }
    return reached;
  }

  private void flow(List<Object> from, Object to) {
    if (to instanceof Element element && hides.test(name(element))) {
      return;
    }
    for (Object each : from) {
      targets.computeIfAbsent(each, any -> new HashSet<>()).add(to);
      origins.computeIfAbsent(to, any -> new HashSet<>()).add(each);
    }
  }

  private List<Object> use(Tree expression, List<Object> from) {
    Use use =
        new Use(
            getCurrentPath().getCompilationUnit(), expression, String.valueOf(type(expression)));
    flow(from, use);
    return List.of(use, Origin.WORDS);
  }

  @Override
  public List<Object> reduce(List<Object> one, List<Object> other) {
    List<Object> both = new ArrayList<>(one == null ? List.of() : one);
    both.addAll(other == null ? List.of() : other);
    return both;
  }

  @Override
  public List<Object> scan(Tree tree, Void none) {
    List<Object> from = super.scan(tree, none);
    boolean isFunction =
        tree instanceof LambdaExpressionTree || tree instanceof MemberReferenceTree;
    return from == null || (tree instanceof ExpressionTree && !isFunction && !holdsText(type(tree)))
        ? List.of()
        : from;
  }

  @Override
  public List<Object> visitClass(ClassTree tree, Void none) {
    super.visitClass(tree, none);
    return List.of();
  }

  @Override
  public List<Object> visitMethod(MethodTree tree, Void none) {
    ExecutableElement method = (ExecutableElement) element(tree);
    TypeElement owner = (TypeElement) method.getEnclosingElement();
    List<TypeMirror> parents = new ArrayList<>(owner.getInterfaces());
    parents.add(owner.getSuperclass());
    for (TypeMirror parent : parents) {
      if (parent instanceof DeclaredType type && hasSource(type.asElement())) {
        ElementFilter.methodsIn(type.asElement().getEnclosedElements())
            .forEach(each -> override(each, method));
      }
    }
    returnsTo.push(method);
    super.visitMethod(tree, none);
    returnsTo.pop();
    return List.of();
  }

  private void override(ExecutableElement inherited, ExecutableElement method) {
    if (inherited.getSimpleName().equals(method.getSimpleName())
        && inherited.getParameters().size() == method.getParameters().size()) {
      flow(List.of(method), inherited);
      for (int i = 0; i < method.getParameters().size(); i++) {
        flow(List.of(inherited.getParameters().get(i)), method.getParameters().get(i));
      }
    }
  }

  @Override
  public List<Object> visitReturn(ReturnTree tree, Void none) {
    flow(scan(tree.getExpression(), none), returnsTo.peek());
    return List.of();
  }

  @Override
  public List<Object> visitVariable(VariableTree tree, Void none) {
    flow(value(tree.getInitializer(), element(tree).asType()), element(tree));
    return List.of();
  }

  @Override
  public List<Object> visitEnhancedForLoop(EnhancedForLoopTree tree, Void none) {
    flow(scan(tree.getExpression(), none), element(tree.getVariable()));
    return scan(tree.getStatement(), none);
  }

  @Override
  public List<Object> visitAssignment(AssignmentTree tree, Void none) {
    List<Object> value = scan(tree.getExpression(), none);
    List<Object> variable = scan(tree.getVariable(), none);
    variable.forEach(each -> flow(value, each));
    if (tree.getExpression() instanceof IdentifierTree) {
      store(variable.stream().map(this::filling).toList(), value); // both are one collection
    }
    return List.of();
  }

  @Override
  public List<Object> visitCompoundAssignment(CompoundAssignmentTree tree, Void none) {
    store(text(tree.getExpression()), scan(tree.getVariable(), none));
    return List.of();
  }

  private void store(List<Object> from, List<Object> variables) {
    variables.stream()
        .filter(Element.class::isInstance)
        .limit(1)
        .forEach(each -> flow(from, filling(each)));
  }

  /** Such an expression has the type that its place asks for, which may be Object. */
  @Override
  public List<Object> visitConditionalExpression(ConditionalExpressionTree tree, Void none) {
    scan(tree.getCondition(), none);
    return reduce(
        value(tree.getTrueExpression(), type(tree)), value(tree.getFalseExpression(), type(tree)));
  }

  @Override
  public List<Object> visitCase(CaseTree tree, Void none) {
    return tree.getBody() instanceof ExpressionTree body
        ? value(body, trees.getTypeMirror(getCurrentPath().getParentPath()))
        : super.visitCase(tree, none);
  }

  /** A path that becomes an Object can become text at any time. */
  private List<Object> value(ExpressionTree tree, TypeMirror as) {
    return tree != null && String.valueOf(as).startsWith("java.lang.Object")
        ? text(tree)
        : scan(tree, null);
  }

  @Override
  public List<Object> visitLiteral(LiteralTree tree, Void none) {
    return String.valueOf(tree.getValue()).matches("(?s).*[ '].*")
        ? List.of(Origin.WORDS)
        : List.of();
  }

  @Override
  public List<Object> visitIdentifier(IdentifierTree tree, Void none) {
    return element(tree) instanceof VariableElement variable ? read(variable) : List.of();
  }

  @Override
  public List<Object> visitMemberSelect(MemberSelectTree tree, Void none) {
    scan(tree.getExpression(), none);
    return element(tree) instanceof VariableElement variable ? read(variable) : List.of();
  }

  private List<Object> read(Element element) {
    if (PRIVATE_STRINGS.matcher(element.getSimpleName()).matches()) {
      flow(List.of(Origin.NAME), element);
    }
    return List.of(element);
  }

  @Override
  public List<Object> visitBinary(BinaryTree tree, Void none) {
    List<ExpressionTree> parts = new ArrayList<>();
    ExpressionTree left = tree;
    while (left instanceof BinaryTree sum) {
      parts.add(sum.getRightOperand());
      left = sum.getLeftOperand();
    }
    parts.add(left);
    return joined(List.of(), parts);
  }

  /** Parts that are joined without any words, as in {@code topic + "-" + 0}, are still a name. */
  private List<Object> joined(List<Object> pattern, List<? extends ExpressionTree> parts) {
    List<List<Object>> texts = parts.stream().map(this::text).toList();
    boolean hasWords =
        pattern.contains(Origin.WORDS)
            || texts.stream().anyMatch(text -> text.contains(Origin.WORDS));
    List<Object> all = new ArrayList<>(pattern);
    for (int i = 0; i < parts.size(); i++) {
      all.addAll(hasWords ? use(parts.get(i), texts.get(i)) : texts.get(i));
    }
    return all;
  }

  private List<Object> text(ExpressionTree tree) {
    return reduce(scan(tree, null), textOf(type(tree)));
  }

  /** Where the result of a type's {@code toString} comes from. */
  private List<Object> textOf(TypeMirror type) {
    if (type instanceof WildcardType wildcard) {
      return textOf(
          wildcard.getSuperBound() == null ? wildcard.getExtendsBound() : wildcard.getSuperBound());
    }
    List<Object> from = new ArrayList<>();
    if (type instanceof DeclaredType declared) {
      if (PRIVATE_TYPES.matcher(declared.asElement().getSimpleName()).matches()) {
        return List.of(Origin.NAME);
      }
      declared.getTypeArguments().forEach(argument -> from.addAll(textOf(argument)));
      List<? extends Element> members = declared.asElement().getEnclosedElements();
      for (Element member : members) {
        if (member.getSimpleName().contentEquals("toString")) {
          from.add(member);
          if (declared.asElement().getKind() == ElementKind.RECORD
              && printedRecords.add(member)
              && trees.getTree(member) == null) {
            ElementFilter.fieldsIn(members)
                .forEach(field ->
                    flow(
                        reduce(
                            holdsText(field.asType()) ? read(field) : null, textOf(field.asType())),
                        member));
          }
        }
      }
    }
    return from;
  }

  @Override
  public List<Object> visitLambdaExpression(LambdaExpressionTree tree, Void none) {
    List<Object> outer = passed;
    tree.getParameters().forEach(parameter -> flow(outer, element(parameter)));
    passed = List.of();
    returnsTo.push(tree);
    List<Object> body = scan(tree.getBody(), none);
    flow(tree.getBody() instanceof ExpressionTree ? body : List.of(), returnsTo.pop());
    passed = outer;
    return List.of(tree);
  }

  @Override
  public List<Object> visitMemberReference(MemberReferenceTree tree, Void none) {
    List<Object> receiver = scan(tree.getQualifierExpression(), none);
    ExecutableElement method = (ExecutableElement) element(tree);
    if (hasSource(method)) {
      for (int i = 0; i < method.getParameters().size(); i++) {
        pass(tree, passed, method, i);
      }
      return holdsText(method.getReturnType()) ? result(method) : List.of();
    }
    if (STORES.matcher(tree.getName()).matches()) {
      store(passed, receiver);
    }
    return hides.test(name(method))
        ? List.of()
        : reduce(
            reduce(receiver, passed),
            TO_TEXT.contains(tree.getName().toString()) ? textOf(type(tree)) : null);
  }

  @Override
  public List<Object> visitNewClass(NewClassTree tree, Void none) {
    scan(tree.getClassBody(), none);
    return call((ExecutableElement) element(tree), List.of(), tree.getArguments());
  }

  @Override
  public List<Object> visitMethodInvocation(MethodInvocationTree tree, Void none) {
    ExecutableElement method = (ExecutableElement) element(tree.getMethodSelect());
    if (!(tree.getMethodSelect() instanceof MemberSelectTree select)) {
      return call(method, List.of(), tree.getArguments());
    }
    return method.toString().matches("(toString|getMessage|getFile)\\(\\)")
        ? text(select.getExpression())
        : call(method, scan(select.getExpression(), null), tree.getArguments());
  }

  private List<Object> call(
      ExecutableElement method, List<Object> receiver, List<? extends ExpressionTree> arguments) {
    List<Object> outer = passed;
    passed = receiver;
    List<Object> result;
    List<Object> given = new ArrayList<>();
    if (hasSource(method)) {
      for (int i = 0; i < arguments.size(); i++) {
        int index = Math.min(i, method.getParameters().size() - 1);
        ExpressionTree argument = arguments.get(i);
        List<Object> from = takesAnything(method, index) ? text(argument) : scan(argument, null);
        given.addAll(from);
        pass(argument, from, method, index);
      }
      result = isGeneric(method.getReturnType()) ? reduce(receiver, given) : result(method);
    } else {
      result = callWithoutSource(method, receiver, arguments);
    }
    passed = outer;
    return hides.test(name(method)) ? List.of() : result;
  }

  /** Such a method is taken to return all that it gets. */
  private List<Object> callWithoutSource(
      ExecutableElement method, List<Object> receiver, List<? extends ExpressionTree> arguments) {
    String name = method.getSimpleName().toString();
    List<Object> given = new ArrayList<>();
    if (READS.matcher(name(method)).matches()) {
      given.add(Origin.NAME);
    }
    if (name(method).matches("(IO|EOF)Exception.<init>")
        && !arguments.isEmpty()
        && isSentence.test(getCurrentPath().getCompilationUnit().getPackageName() + " throws")) {
      sentences.add(use(arguments.get(0), text(arguments.get(0))).get(0));
    } else if (TO_TEXT.contains(name) || name.equals("join")) {
      given.addAll(joined(receiver, arguments));
    } else {
      boolean isOurs = method.getEnclosingElement().toString().startsWith("org.logdiff");
      boolean hasKey = name.matches("put|putIfAbsent|merge|compute.*|getOrDefault");
      for (int i = 0; i < arguments.size(); i++) {
        ExpressionTree argument = arguments.get(i);
        boolean isListed =
            isOurs
                || (!hasKey
                    && takesAnything(method, Math.min(i, method.getParameters().size() - 1)));
        given.addAll(isListed ? text(argument) : scan(argument, null));
      }
    }
    if (STORES.matcher(name).matches()) {
      store(given, receiver);
    }
    return LOOKS_UP.matcher(name).matches()
        ? receiver
        : MAPS.matcher(name).matches()
            ? given
            : reduce(reduce(receiver, given), arguments.isEmpty() ? read(method) : null);
  }

  private static boolean takesAnything(ExecutableElement method, int index) {
    return method
        .getParameters()
        .get(index)
        .asType()
        .toString()
        .matches("java.lang.Object.*|.*<\\?>");
  }

  private void pass(Tree argument, List<Object> from, ExecutableElement method, int index) {
    Element parameter = method.getParameters().get(index);
    List<Element> receivers = new ArrayList<>(List.of(parameter));
    if (method.getKind() == ElementKind.CONSTRUCTOR) {
      receivers.addAll(component(method.getEnclosingElement(), parameter));
    }
    boolean isShown = receivers.stream().map(NameFlow::name).anyMatch(isSentence);
    if (isShown) {
      sentences.addAll(receivers);
    }
    receivers.forEach(each -> flow(isShown ? use(argument, from) : from, each));
    // The method may fill a collection for its caller.
    if (parameter.asType().toString().matches("java.util.*|.*StringBuilder")) {
      if (!(argument instanceof LambdaExpressionTree lambda)) {
        store(List.of(filling(parameter)), from);
      } else {
        lambda.getParameters().forEach(each -> flow(List.of(filling(parameter)), element(each)));
      }
    }
  }

  /** The node for all that is added to the collection in a variable. */
  private Object filling(Object variable) {
    Object node = List.of(variable);
    flow(List.of(node), variable);
    return node;
  }

  private List<Object> result(ExecutableElement method) {
    flow(List.copyOf(component(method.getEnclosingElement(), method)), method);
    return method.getParameters().isEmpty() ? read(method) : List.of(method);
  }

  /** The field of a record that has the name of a parameter or of a method. */
  private static List<VariableElement> component(Element owner, Element namesake) {
    return ElementFilter.fieldsIn(owner.getEnclosedElements()).stream()
        .filter(field ->
            owner.getKind() == ElementKind.RECORD
                && field.getSimpleName().equals(namesake.getSimpleName()))
        .toList();
  }

  private static boolean isGeneric(TypeMirror type) {
    return type instanceof TypeVariable
        || (type instanceof DeclaredType declared
            && declared.getTypeArguments().stream().anyMatch(NameFlow::isGeneric));
  }

  private static boolean holdsText(TypeMirror type) {
    if (type instanceof DeclaredType declared && type.getKind() == TypeKind.DECLARED) {
      return TEXT.contains(declared.asElement().getSimpleName().toString())
          || declared.getTypeArguments().stream().anyMatch(NameFlow::holdsText);
    }
    return String.valueOf(type).startsWith("java.lang.Object&")
        || (type instanceof ArrayType array && holdsText(array.getComponentType()));
  }

  private boolean hasSource(Element element) {
    return element != null
        && element.getKind() != ElementKind.PACKAGE
        && (withSource.contains(element) || hasSource(element.getEnclosingElement()));
  }

  private static String name(Element element) {
    return element == null || element instanceof TypeElement
        ? String.valueOf(element == null ? "" : element.getSimpleName())
        : name(element.getEnclosingElement()) + "." + element.getSimpleName();
  }

  private Element element(Tree tree) {
    return trees.getElement(new TreePath(getCurrentPath(), tree));
  }

  private TypeMirror type(Tree tree) {
    return trees.getTypeMirror(new TreePath(getCurrentPath(), tree));
  }
}
